package main

import (
	"context"
	"fmt"
	"hash/maphash"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// ledger sums up changes, in whatever order they are added. Two ledgers are equal if they have the same changes.
type ledger struct {
	count, sum atomic.Uint64
}

var ledgerSeed = maphash.MakeSeed()

func (l *ledger) add(before, after version) {
	l.sum.Add(maphash.Comparable(ledgerSeed, [2]version{before, after}))
	l.count.Add(1)
}

// watcher checks that each event of a prefix follows from the ones before.
type watcher struct {
	name         string
	prefix       []byte
	acknowledged *ledger
	seen         ledger
	state        map[string]version
	revision     *atomic.Int64
}

// watch opens a stream for the keys of a client, which must not have written yet.
func (c *client) watch(ctx context.Context, owner *client) (*watcher, error) {
	w := &watcher{name: fmt.Sprintf("%v: watch of %v", c, owner), prefix: owner.prefix,
		acknowledged: &owner.acknowledged, state: map[string]version{}, revision: c.run.history.need()}
	stream, err := pb.NewWatchClient(c.connection).Watch(ctx)
	if err != nil {
		return nil, err
	}
	create := &pb.WatchCreateRequest{Key: owner.prefix, RangeEnd: owner.end, PrevKv: true}
	// Recv reports the cause if this fails.
	_ = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
	if _, err := stream.Recv(); err != nil {
		return nil, err
	}
	owner.watchers = append(owner.watchers, w)
	go func() { c.run.failAt(w.name, w.receive(stream, c.run)) }()
	return w, nil
}

func (w *watcher) receive(stream pb.Watch_WatchClient, run *soak) error {
	for {
		response, err := stream.Recv()
		if err != nil {
			return err
		}
		if response.Canceled {
			return fmt.Errorf("canceled: %v", response)
		}
		for _, event := range response.Events {
			if err := w.apply(event); err != nil {
				return err
			}
			run.events.Add(1)
			run.bytes.Add(int64(len(event.Kv.GetValue()) + len(event.PrevKv.GetValue())))
		}
	}
}

func (w *watcher) apply(event *mvccpb.Event) error {
	key, revision := string(event.Kv.GetKey()), event.Kv.GetModRevision()
	// Each change of this load has a revision of its own.
	if revision <= w.revision.Load() {
		return fmt.Errorf("revision %d follows %d", revision, w.revision.Load())
	}
	var before, after version
	var err error
	if event.PrevKv != nil {
		if before, err = verify(event.PrevKv, w.prefix); err != nil {
			return fmt.Errorf("previous value: %w", err)
		}
	}
	if before != w.state[key] {
		return fmt.Errorf("an event is missing: %q had %v, but the event at %d follows %v", key, w.state[key], revision, before)
	}
	if event.Type == mvccpb.Event_DELETE {
		delete(w.state, key)
	} else {
		if after, err = verify(event.Kv, w.prefix); err != nil {
			return err
		}
		w.state[key] = after
	}
	w.seen.add(before, after)
	w.revision.Store(revision)
	return nil
}

// keepUp returns when the watcher lacks at most so many acknowledged changes. It may be slow, but must not stand still.
func (w *watcher) keepUp(ctx context.Context, backlog uint64, silence time.Duration) error {
	seen, advanced := w.seen.count.Load(), time.Now()
	for seen+backlog < w.acknowledged.count.Load() {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(10 * time.Millisecond):
		}
		if now := w.seen.count.Load(); now > seen {
			seen, advanced = now, time.Now()
		} else if time.Since(advanced) > silence {
			return fmt.Errorf("%s: no event after revision %d for %v", w.name, w.revision.Load(), silence)
		}
	}
	return nil
}

// awaitAll returns when the watcher has seen exactly the acknowledged changes. The writers must have ended.
func (w *watcher) awaitAll(ctx context.Context) error {
	if err := w.keepUp(ctx, 0, patience); err != nil {
		return err
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return w.compare()
}

func (w *watcher) compare() error {
	if seen, acknowledged := w.seen.count.Load(), w.acknowledged.count.Load(); seen != acknowledged {
		return fmt.Errorf("%s: %d events for %d acknowledged changes", w.name, seen, acknowledged)
	}
	if w.seen.sum.Load() != w.acknowledged.sum.Load() {
		return fmt.Errorf("%s: the events differ from the acknowledged changes", w.name)
	}
	return nil
}
