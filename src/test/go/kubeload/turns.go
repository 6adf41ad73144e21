package main

import (
	"bufio"
	"context"
	"fmt"
	"math/rand"
	"os"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// takeTurns sends -rate writes per second for -duration, each time a line arrives on standard input, and then prints
// all their latencies. No write waits for another, so a stall counts for every write that it delays.
func takeTurns(ctx context.Context, write func(ctx context.Context, number int) error) {
	type turn struct {
		Millis []float64 `json:"millis"`
	}
	count, sent := int(duration.Seconds()*float64(*rate)), 0
	show(turn{}, "each line of input begins a turn")
	for input := bufio.NewScanner(os.Stdin); input.Scan() && ctx.Err() == nil && failures.Load() == 0; sent += count {
		taken := turn{make([]float64, count)}
		begin := time.Now()
		var done sync.WaitGroup
		for i := range count {
			time.Sleep(time.Until(begin.Add(time.Duration(i) * time.Second / time.Duration(*rate))))
			done.Go(func() {
				limited, cancel := context.WithTimeout(ctx, patience)
				defer cancel()
				begun := time.Now()
				if err := write(limited, sent+i); err != nil {
					fail(err)
				}
				taken.Millis[i] = millis(time.Since(begun))
			})
		}
		done.Wait()
		show(taken, "%v", taken.Millis)
	}
}

// updateInTurns is the load of updateObjects. It counts only the time of its turns towards a compaction.
func updateInTurns(ctx context.Context, clients []*clientv3.Client) {
	text()
	var server apiServer
	received := make([]atomic.Int64, len(clients))
	for i, c := range clients {
		go server.follow(c.Watch(ctx, pods, clientv3.WithPrefix(), clientv3.WithPrevKV()), &received[i])
	}
	revisions := make([]atomic.Int64, *objects)
	var old, written atomic.Int64
	between := max(1, int(compact.Seconds()*float64(*rate)))
	takeTurns(ctx, func(ctx context.Context, number int) error {
		c, n := clients[number%len(clients)], number%len(revisions)
		from := rand.Intn(len(text()) - *size)
		response, err := update(ctx, c, fmt.Sprintf("%sdefault/pod-%d", pods, n), text()[from:from+*size], revisions[n].Load())
		if err != nil {
			return err
		}
		if !response.Succeeded {
			return fmt.Errorf("somebody else has written pod-%d; turns need an empty store", n)
		}
		revisions[n].Store(response.Header.Revision)
		written.Add(1)
		if (number+1)%between == 0 {
			go compactAt(c, old.Swap(response.Header.Revision))
		}
		return nil
	})
	awaitEvents(received, int(written.Load()))
}

func compactAt(c *clientv3.Client, revision int64) {
	if revision == 0 {
		return
	}
	if _, err := c.Compact(context.Background(), revision); err != nil {
		fail(fmt.Errorf("compaction: %w", err))
	}
}
