package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/credentials"
)

const (
	// patience is how long a call or an event may take before it counts as lost.
	patience       = time.Minute
	compactionGap  = 3 * time.Second
	backupGap      = 15 * time.Second
	progressGap    = time.Minute
	usageSampleGap = 2 * time.Second
)

// soak is one run against one cluster.
type soak struct {
	seed     uint64
	began    time.Time
	duration time.Duration

	fail    context.CancelCauseFunc
	workers sync.WaitGroup
	started atomic.Uint64
	history history

	writes, events, pages, leases, compactions, backups, bytes atomic.Int64
}

func (s *soak) on(ctx context.Context, endpoints []string, transport credentials.TransportCredentials, pids []string) error {
	ctx, s.fail = context.WithCancelCause(ctx)
	defer s.fail(nil)
	var clients []*client
	for _, endpoint := range endpoints {
		for _, kind := range kinds {
			c, err := connect(s, endpoint, kind, transport)
			if err != nil {
				return err
			}
			defer c.close()
			clients = append(clients, c)
		}
	}
	watchers, err := s.watch(ctx, clients)
	if err != nil {
		return err
	}
	for _, c := range clients {
		c.work(ctx)
	}
	s.maintain(ctx, clients, len(pids) > 0)
	usages := s.observe(ctx, clients[0], pids)
	s.workers.Wait()
	for _, w := range watchers {
		if err := w.awaitAll(ctx); err != nil {
			return err
		}
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	for _, u := range usages {
		fmt.Println(u)
		if err := u.check(); err != nil {
			return err
		}
	}
	if min(s.writes.Load(), s.pages.Load(), s.leases.Load(), s.compactions.Load(), s.backups.Load()) == 0 {
		return fmt.Errorf("a part of the load never ran: %v", s)
	}
	fmt.Println("ok:", s)
	return nil
}

// watch lets each client watch its own keys, and those that are written through the next member.
func (s *soak) watch(ctx context.Context, clients []*client) ([]*watcher, error) {
	var all []*watcher
	for i, c := range clients {
		for n := range c.kind.watches + 1 {
			owner := c
			if n == 0 {
				owner = clients[(i+len(kinds))%len(clients)]
			}
			w, err := c.watch(ctx, owner)
			if err != nil {
				return nil, fmt.Errorf("%v: watch: %w", c, err)
			}
			all = append(all, w)
		}
	}
	return all, nil
}

// maintain compacts and takes backups, on one connection after the other.
func (s *soak) maintain(ctx context.Context, clients []*client, measured bool) {
	var compacted int64
	advanced := s.began
	s.repeat(ctx, "compaction", compactionGap, func(ctx context.Context, r *rand.Rand) error {
		revision := s.history.oldestNeeded()
		if revision <= compacted {
			if time.Since(advanced) > patience {
				return fmt.Errorf("a watcher or a list is stuck at revision %d while others are served", revision)
			}
			return nil
		}
		compacted, advanced = revision, time.Now()
		s.compactions.Add(1)
		_, err := clients[r.IntN(len(clients))].kv.Compact(ctx, &pb.CompactionRequest{Revision: revision})
		return err
	})
	// Beside many watches, a backup's share of a small window lasts for minutes, and the member keeps all old data meanwhile.
	// With any small window, it can last for most of a run whose memory is measured, which would look like growth.
	roomy := slices.DeleteFunc(slices.Clone(clients), func(c *client) bool {
		return c.kind.watches > 2 || (measured && c.kind.streamWindow > 0)
	})
	s.repeat(ctx, "backup", backupGap, func(_ context.Context, r *rand.Rand) error {
		return roomy[r.IntN(len(roomy))].backup(ctx)
	})
}

// observe reports the progress and samples what the members use.
func (s *soak) observe(ctx context.Context, c *client, pids []string) []*usage {
	s.repeat(ctx, "progress", progressGap, func(ctx context.Context, _ *rand.Rand) error {
		if time.Since(s.began) < progressGap {
			return nil
		}
		status, err := pb.NewMaintenanceClient(c.connection).Status(ctx, &pb.StatusRequest{})
		fmt.Printf("%v; %d MiB of data with %d revisions\n", s, status.GetDbSizeInUse()>>20,
			status.GetHeader().GetRevision()-s.history.oldestNeeded())
		return err
	})
	var all []*usage
	for _, pid := range pids {
		u := &usage{pid: pid}
		all = append(all, u)
		s.repeat(ctx, "process "+pid, usageSampleGap, func(context.Context, *rand.Rand) error { return u.sample() })
	}
	return all
}

// step is one piece of the load, with its checks.
type step func(context.Context, *rand.Rand) error

// repeat runs a step again and again until the time is over. A step is never cut short, so its result is known.
func (s *soak) repeat(ctx context.Context, name string, gap time.Duration, step step) {
	r := rand.New(rand.NewPCG(s.seed, s.started.Add(1)))
	s.workers.Go(func() {
		for ctx.Err() == nil && time.Since(s.began) < s.duration {
			limited, done := context.WithTimeout(ctx, patience)
			err := step(limited, r)
			done()
			if err != nil {
				s.failAt(name, err)
			}
			if gap > 0 {
				select {
				case <-ctx.Done():
				case <-time.After(min(gap, s.duration-time.Since(s.began))):
				}
			}
		}
	})
}

func (s *soak) failAt(name string, err error) {
	s.fail(fmt.Errorf("after %.1f s, %s: %w", time.Since(s.began).Seconds(), name, err))
}

func (s *soak) String() string {
	return fmt.Sprintf("%.0f s, %d writes, %d events, %d pages, %d leases, %d compactions, %d backups, %d MiB checked",
		time.Since(s.began).Seconds(), s.writes.Load(), s.events.Load(), s.pages.Load(), s.leases.Load(),
		s.compactions.Load(), s.backups.Load(), s.bytes.Load()>>20)
}

// history knows the revisions that watchers and lists still need, so that no compaction may fail them.
type history struct {
	needs sync.Map
}

// need holds back compactions beyond the revision that is stored in the result, at first all of them.
func (h *history) need() *atomic.Int64 {
	revision := new(atomic.Int64)
	h.needs.Store(revision, nil)
	return revision
}

func (h *history) release(revision *atomic.Int64) { h.needs.Delete(revision) }

func (h *history) oldestNeeded() int64 {
	oldest := int64(-1)
	for need := range h.needs.Range {
		if revision := need.(*atomic.Int64).Load(); oldest < 0 || revision < oldest {
			oldest = revision
		}
	}
	return oldest
}
