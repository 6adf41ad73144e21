package main

import (
	"context"
	"errors"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// exhaustQuota replays the recorded pods without compactions until the store has no space, and counts the versions that
// it has accepted. Deletions do not count. Each transaction changes all pods of a worker.
func exhaustQuota(ctx context.Context, c *clientv3.Client) {
	replicas, share := newReplicas(nil), *objects / *workers
	var accepted atomic.Int64
	inParallel(*workers, func(worker int) {
		own := replicas[worker*share:][:share]
		for {
			writes, puts := make([]clientv3.Op, share), int64(0)
			for i := range own {
				write, version := own[i].next()
				own[i].advance(version, 0)
				if writes[i] = write; write.IsPut() {
					puts++
				}
			}
			if _, err := c.Txn(ctx).Then(writes...).Commit(); errors.Is(err, rpctypes.ErrNoSpace) {
				return
			} else if err != nil {
				fatal(err)
			}
			accepted.Add(puts)
		}
	})
	show(summary{Count: int(accepted.Load())}, "%d versions", accepted.Load())
}
