package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand"
	"strconv"
	"strings"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/connectivity"
)

// fillStore writes keys in no particular order, each with a value of its own.
func fillStore(ctx context.Context, c *clientv3.Client) {
	const writers, batch = 8, 50
	text()
	var transactions samples
	var done sync.WaitGroup
	begin := time.Now()
	for writer := range writers {
		done.Go(func() {
			r := rand.New(rand.NewSource(int64(writer)))
			for range *fill / writers / batch {
				puts := make([]clientv3.Op, batch)
				for i := range puts {
					puts[i] = clientv3.OpPut(fmt.Sprintf("/registry/configmaps/namespace-%d/%x", r.Intn(1000), r.Uint64()), value(r))
				}
				sent := time.Now()
				must(c.Txn(ctx).Then(puts...).Commit())
				transactions.add(time.Since(sent))
			}
		})
	}
	done.Wait()
	transactions.since(0, time.Since(begin)).showAs("transactions", "")
}

// timeFirstCalls makes no call before those that it times. The watch counts until it has the event of a second write.
func timeFirstCalls(ctx context.Context, c *clientv3.Client) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	connection := c.ActiveConnection()
	connection.Connect()
	for state := connection.GetState(); state != connectivity.Ready; state = connection.GetState() {
		if !connection.WaitForStateChange(ctx, state) {
			fatal(errors.New("no connection"))
		}
	}
	key, object := fmt.Sprint("/registry/first/", time.Now().UnixNano()), strings.Repeat("x", *size)

	begin := time.Now()
	revision := must(update(ctx, c, key, object, 0)).Header.Revision
	written := time.Now()
	watch := c.Watch(ctx, key, clientv3.WithPrevKV())
	revision = must(update(ctx, c, key, object, revision)).Header.Revision
	if response := <-watch; len(response.Events) != 1 {
		fatal(fmt.Errorf("watch: %d events for one write (%v)", len(response.Events), response.Err()))
	}
	watched := time.Now()
	must(c.Compact(ctx, revision))

	txn, event, compaction := millis(written.Sub(begin)), millis(watched.Sub(written)), millis(time.Since(watched))
	show(map[string]float64{"txnMillis": txn, "watchMillis": event, "compactionMillis": compaction},
		"first transaction %.1f watch %.1f compaction %.1f ms", txn, event, compaction)
}

// measureLag counts from when a write was sent until its event arrives here, which may be at a copy of the cluster.
func measureLag(ctx context.Context, c *clientv3.Client) {
	r := start(ctx)
	r.work(1, func(int) {
		for response := range c.Watch(r.Context, pods, clientv3.WithPrefix()) {
			if err := response.Err(); err != nil {
				r.failed(fmt.Errorf("watch: %w", err))
			}
			for _, event := range response.Events {
				sent := must(strconv.ParseInt(string(event.Kv.Value[:min(stampBytes, len(event.Kv.Value))]), 10, 64))
				r.requests.add(time.Since(time.Unix(0, sent)))
			}
		}
	}).showAs("events", "")
}

// renewLeases gives each worker a lease and a stream, with one keepalive outstanding.
func renewLeases(ctx context.Context, clients []*clientv3.Client) {
	const ttlSeconds = 3600
	granting, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	granted := make([]clientv3.LeaseID, *workers)
	inParallel(len(granted), func(i int) { granted[i] = must(clients[0].Grant(granting, ttlSeconds)).ID })
	r := start(ctx)
	r.work(*workers, func(number int) {
		r.failed(renew(r, number, clients[number%len(clients)], granted[number]))
	}).showAs("keepalives", "")
}

func renew(r *run, worker int, c *clientv3.Client, lease clientv3.LeaseID) error {
	stream, err := pb.NewLeaseClient(c.ActiveConnection()).LeaseKeepAlive(r.Context)
	if err != nil {
		return err
	}
	for i := 0; ; i++ {
		due := r.awaitTurn(worker, i)
		// When sending fails, so does receiving, which says why.
		_ = stream.Send(&pb.LeaseKeepAliveRequest{ID: int64(lease)})
		response, err := stream.Recv()
		if err != nil {
			return err
		}
		if response.TTL <= 0 {
			return fmt.Errorf("lease %x has expired", lease)
		}
		r.requests.add(time.Since(due))
	}
}
