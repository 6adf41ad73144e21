package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// The most operations that etcd takes in one transaction.
const transactionOps = 128

// putAll writes the objects with these numbers, and tells the revision of each.
func putAll(ctx context.Context, c *clientv3.Client, from, to int, each func(number int, revision int64)) error {
	random := rand.New(rand.NewSource(int64(from)))
	for ; from < to; from += transactionOps {
		puts := make([]clientv3.Op, min(transactionOps, to-from))
		for i := range puts {
			puts[i] = clientv3.OpPut(podKey(from+i), value(random))
		}
		response, err := c.Txn(ctx).Then(puts...).Commit()
		if err != nil {
			return err
		}
		for i := range puts {
			each(from+i, response.Header.Revision)
		}
	}
	return nil
}

// updateStoresInTurns takes each endpoint for a store of its own, fills it with -objects, and spreads -rate over all.
func updateStoresInTurns(ctx context.Context, clients []*clientv3.Client) {
	stores := make([]*store, len(clients))
	var filling sync.WaitGroup
	slots := make(chan bool, 20)
	for i, c := range clients {
		stores[i] = newStore([]*clientv3.Client{c}, *rate/len(clients))
		stores[i].phase = i * stores[i].between / len(clients)
		// A few at a time: a tenant's rate makes one slow, and all would exceed the timeouts.
		filling.Go(func() {
			slots <- true
			must(0, putAll(ctx, c, 0, *objects, func(number int, revision int64) { stores[i].revisions[number].Store(revision) }))
			stores[i].watch(ctx)
			<-slots
		})
	}
	filling.Wait()
	takeTurns(ctx, func(ctx context.Context, number int) error {
		return stores[number%len(stores)].write(ctx, number/len(stores))
	})
	for _, each := range stores {
		awaitEvents(each.received, int(each.written.Load()))
	}
}

// harm repeats one kind of request as fast as the store lets it. A refusal by a limit is no failure.
func harm(ctx context.Context, c *clientv3.Client) {
	var next atomic.Int64
	put := func(ctx context.Context) (*clientv3.PutResponse, error) {
		number := int(next.Add(1))
		return c.Put(ctx, podKey(number%*objects), text()[number%1000:][:*size])
	}
	request, known := map[string]func(ctx context.Context) error{
		"flood": func(ctx context.Context) error {
			_, err := put(ctx)
			return err
		},
		"list": func(ctx context.Context) error {
			_, err := c.Get(ctx, pods, clientv3.WithPrefix(), clientv3.WithLimit(pageObjects))
			return err
		},
		// It goes on with the objects that an earlier run has left.
		"delete": func(ctx context.Context) error {
			present, err := c.Get(ctx, pods, clientv3.WithPrefix(), clientv3.WithCountOnly())
			if err == nil {
				err = putAll(ctx, c, int(present.Count), *objects, func(int, int64) {})
			}
			if err == nil {
				_, err = c.Delete(ctx, pods, clientv3.WithPrefix())
			}
			return err
		},
		"compact": func(ctx context.Context) error {
			written, err := put(ctx)
			if err == nil {
				_, err = c.Compact(ctx, written.Header.Revision, clientv3.WithCompactPhysical())
			}
			return err
		},
	}[*harmful]
	if !known {
		fatal(fmt.Errorf("-harm does not know %q", *harmful))
	}
	text()
	r := start(ctx)
	r.work(*workers, func(int) {
		for r.Err() == nil {
			sent := time.Now()
			if err := request(r); err == nil {
				r.requests.add(time.Since(sent))
			} else if status.Code(err) != codes.ResourceExhausted && !errors.Is(err, rpctypes.ErrCompacted) {
				r.failed(err)
			}
		}
	}).showAs("requests", "")
}
