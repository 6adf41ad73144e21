package main

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	lockSeconds = 10
	// The rival's own lease must outlast every fault.
	rivalSeconds = 3600
	// A lease counts from when the member answered a keepalive. The answer may have been under way for so long.
	answerDelayMax = 500 * time.Millisecond
)

// A heldLock has a holder that never gives it up, and a rival that waits for it.
type heldLock struct {
	holder, rival *concurrency.Session
	// Until when the keepalives have promised it to the holder, and when the rival got it.
	promised, taken atomic.Pointer[time.Time]
}

func holdLock(ctx context.Context, holder, rival *clientv3.Client) *heldLock {
	l := &heldLock{
		holder: must(concurrency.NewSession(holder, concurrency.WithTTL(lockSeconds))),
		rival:  must(concurrency.NewSession(rival, concurrency.WithTTL(rivalSeconds))),
	}
	name := fmt.Sprint("/locks/", l.holder.Lease())
	if err := concurrency.NewMutex(l.holder, name).Lock(ctx); err != nil {
		fatal(err)
	}
	promise := func(answer *clientv3.LeaseKeepAliveResponse) {
		until := time.Now().Add(time.Duration(answer.TTL)*time.Second - answerDelayMax)
		if before := l.promised.Load(); before == nil || until.After(*before) {
			l.promised.Store(&until)
		}
	}
	promise(must(holder.KeepAliveOnce(ctx, l.holder.Lease())))
	// This gets the answers to the session's keepalives, and sends none of its own.
	answers := must(holder.KeepAlive(ctx, l.holder.Lease()))
	go func() {
		for answer := range answers {
			promise(answer)
		}
	}()
	go func() {
		for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
			if concurrency.NewMutex(l.rival, name).Lock(l.rival.Ctx()) == nil {
				now := time.Now()
				l.taken.Store(&now)
				return
			}
		}
	}()
	return l
}

// release ends both leases. It counts whether the holder had lost the lock, and whether both have held it at once.
func (l *heldLock) release(ctx context.Context) (lost, double int) {
	select {
	case <-l.holder.Done():
		lost = 1
	default:
	}
	if taken := l.taken.Load(); taken != nil {
		lost = 1
		if taken.Before(*l.promised.Load()) {
			double = 1
		}
	}
	revoke(ctx, l.rival)
	if !revoke(ctx, l.holder) {
		lost = 1
	}
	return lost, double
}

// revoke waits until the member serves again, and reports whether the lease still existed.
func revoke(ctx context.Context, session *concurrency.Session) bool {
	defer session.Orphan()
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for ; ; time.Sleep(100 * time.Millisecond) {
		_, err := session.Client().Revoke(ctx, session.Lease())
		if err == nil || errors.Is(err, rpctypes.ErrLeaseNotFound) {
			return err == nil
		}
		if ctx.Err() != nil {
			fatal(err)
		}
	}
}
