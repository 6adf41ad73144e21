package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// expireLeases grants leases with a key each, renews all on one stream, and waits until they have expired. For each
// phase, it prints the duration and the slowest of the puts that another client sends every 10 ms.
func expireLeases(ctx context.Context, c, other *clientv3.Client) {
	const prefix = "/registry/events/"
	ctx, cancel := context.WithTimeout(ctx, *ttl+10*patience)
	defer cancel()
	phase := func(name string, work func()) {
		var puts samples
		var done sync.WaitGroup
		begin, over := time.Now(), make(chan struct{})
		go func() { work(); close(over) }()
		for due, working := begin, true; working; due = due.Add(10 * time.Millisecond) {
			sent := due
			done.Go(func() { must(other.Put(ctx, "probe", "")); puts.add(time.Since(sent)) })
			select {
			case <-over:
				working = false
			case <-time.After(time.Until(due.Add(10 * time.Millisecond))):
			}
		}
		elapsed := time.Since(begin)
		done.Wait()
		pause := puts.since(0, elapsed).Max
		show(map[string]float64{"seconds": elapsed.Seconds(), "pauseMillis": pause}, "%s %v, slowest put %.0f ms", name, elapsed, pause)
	}

	granted := make([]clientv3.LeaseID, *leases)
	phase("grant", func() {
		var done sync.WaitGroup
		for worker := range *workers {
			done.Go(func() {
				for i := worker; i < len(granted); i += *workers {
					granted[i] = must(c.Grant(ctx, int64(ttl.Seconds()))).ID
					must(c.Put(ctx, fmt.Sprint(prefix, i), "", clientv3.WithLease(granted[i])))
				}
			})
		}
		done.Wait()
	})
	phase("keepalive", func() {
		stream := must(pb.NewLeaseClient(c.ActiveConnection()).LeaseKeepAlive(ctx))
		go func() {
			for _, lease := range granted {
				// When sending fails, so does receiving, which says why.
				_ = stream.Send(&pb.LeaseKeepAliveRequest{ID: int64(lease)})
			}
		}()
		for range granted {
			if response := must(stream.Recv()); response.TTL <= 0 {
				fatal(fmt.Errorf("lease %x has expired before its keepalive; is -ttl too short?", response.ID))
			}
		}
	})
	phase("expiry", func() {
		for must(c.Get(ctx, prefix, clientv3.WithPrefix(), clientv3.WithCountOnly(), clientv3.WithSerializable())).Count > 0 {
			time.Sleep(200 * time.Millisecond)
		}
	})
}
