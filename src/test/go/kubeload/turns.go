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

// A turn ends only after its compactions, because the store may be suspended then.
var compactions sync.WaitGroup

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
		compactions.Wait()
		show(taken, "%v", taken.Millis)
	}
}

// A store takes the load of updateObjects. It counts only the time of its turns towards a compaction.
type store struct {
	clients             []*clientv3.Client
	received, revisions []atomic.Int64
	old, written        atomic.Int64
	// The writes from one compaction to the next.
	between int
	// Keeps separate stores from compacting all at once.
	phase int
}

func newStore(clients []*clientv3.Client, rate int) *store {
	text()
	return &store{clients: clients, received: make([]atomic.Int64, len(clients)), revisions: make([]atomic.Int64, *objects),
		between: max(1, int(compact.Seconds()*float64(rate)))}
}

func (s *store) watch(ctx context.Context) {
	var server apiServer
	for i, c := range s.clients {
		go server.follow(c.Watch(ctx, pods, clientv3.WithPrefix(), clientv3.WithPrevKV()), &s.received[i], new(samples))
	}
}

func (s *store) write(ctx context.Context, number int) error {
	c, n := s.clients[number%len(s.clients)], number%len(s.revisions)
	from := rand.Intn(len(text()) - *size)
	response, err := update(ctx, c, podKey(n), text()[from:from+*size], s.revisions[n].Load())
	if err != nil {
		return err
	}
	if !response.Succeeded {
		return fmt.Errorf("somebody else has written pod-%d; turns need an empty store", n)
	}
	s.revisions[n].Store(response.Header.Revision)
	s.written.Add(1)
	if (number+1+s.phase)%s.between == 0 {
		old := s.old.Swap(response.Header.Revision)
		compactions.Go(func() { compactAt(c, old) })
	}
	return nil
}

func podKey(number int) string { return fmt.Sprintf("%sdefault/pod-%d", pods, number) }

func updateInTurns(ctx context.Context, clients []*clientv3.Client) {
	s := newStore(clients, *rate)
	s.watch(ctx)
	takeTurns(ctx, s.write)
	awaitEvents(s.received, int(s.written.Load()))
}

func compactAt(c *clientv3.Client, revision int64) {
	if revision == 0 {
		return
	}
	if _, err := c.Compact(context.Background(), revision); err != nil {
		fail(fmt.Errorf("compaction: %w", err))
	}
}
