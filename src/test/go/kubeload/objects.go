package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	registry    = "/registry/"
	pods        = registry + "pods/"
	pageObjects = 500
	// A value begins with the time at which it was sent, in nanoseconds.
	stampBytes = 19
	textBytes  = 32 << 20
)

// text mixes field names with random digits. It compresses to less than half.
var text = sync.OnceValue(func() string {
	words := []string{"metadata", "managedFields", "f:status", "kubernetes.io/", "containerStatuses", "lastTransitionTime", "default"}
	var b strings.Builder
	for r := rand.New(rand.NewSource(1)); b.Len() < textBytes; {
		fmt.Fprintf(&b, "%s%x", words[r.Intn(len(words))], r.Uint64())
	}
	return b.String()
})

func value(r *rand.Rand) string {
	from := r.Intn(len(text()) - *size)
	return text()[from : from+*size]
}

func update(ctx context.Context, c *clientv3.Client, key, value string, revision int64, options ...clientv3.OpOption) (*clientv3.TxnResponse, error) {
	return ifUnchanged(ctx, c, key, revision, clientv3.OpPut(key, value, options...))
}

func ifUnchanged(ctx context.Context, c *clientv3.Client, key string, revision int64, write clientv3.Op) (*clientv3.TxnResponse, error) {
	unchanged := clientv3.Compare(clientv3.ModRevision(key), "=", revision)
	return c.Txn(ctx).If(unchanged).Then(write).Else(clientv3.OpGet(key)).Commit()
}

type apiServer struct {
	*run
	// The revisions of the objects that existed at the start.
	known               map[string]int64
	newest              atomic.Int64
	pages, reads, locks samples
	// Of the events in the mix, and of the locks.
	lease clientv3.LeaseID
	// With -recorded: the pods, and the time at which each change was sent.
	replicas []replica
	sent     sync.Map
}

func updateObjects(ctx context.Context, clients []*clientv3.Client) {
	text()
	s := &apiServer{known: map[string]int64{}}
	listing, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	watched := pods
	if *mix {
		watched = registry
	}
	if *mix || *probes {
		s.lease = must(clients[0].Grant(listing, hourSeconds)).ID
	}
	var existing []*mvccpb.KeyValue
	for _, kind := range []string{"pods/", "leases/", "events/"} {
		existing = append(existing, must(clients[0].Get(listing, registry+kind, clientv3.WithPrefix(), clientv3.WithKeysOnly())).Kvs...)
	}
	for _, kv := range existing {
		s.known[string(kv.Key)] = kv.ModRevision
	}
	write := s.write
	if *recorded {
		s.replicas, write = newReplicas(existing), s.replay
	}
	// Watches outlast the run, to receive its last events.
	for i := range *watchers {
		clients[i%len(clients)].Watch(context.Background(), fmt.Sprintf("/registry/secrets/secret-%d", i))
	}
	watches := make([]clientv3.WatchChan, len(clients))
	for i, c := range clients {
		watches[i] = c.Watch(context.Background(), watched, clientv3.WithPrefix(), clientv3.WithPrevKV())
	}

	s.run = start(ctx)
	received := make([]atomic.Int64, len(clients))
	for i, watch := range watches {
		go s.follow(watch, &received[i], &s.events)
	}
	go s.compactRegularly(clients[0])
	var lister sync.WaitGroup
	if *lists > 0 {
		lister.Go(func() { s.list(clients) })
	}
	if *probes {
		go s.probe(&s.reads, readPod(clients))
		go s.probe(&s.locks, takeLock(clients, s.lease))
	}
	for i := range *coldReaders {
		go s.readAtRandom(clients[i%len(clients)])
	}
	total := s.work(*workers, func(number int) { write(number, clients[number%len(clients)]) })
	awaitEvents(received, total.Count)
	lister.Wait()

	events := s.events.since(0, time.Since(s.begin))
	total.Events = &events
	more := "; events " + events.String()
	if *lists > 0 {
		pages := s.pages.since(0, time.Since(s.begin))
		total.Lists = &pages
		more += "; lists " + pages.String()
	}
	if *probes {
		reads, locks := s.reads.since(0, *duration), s.locks.since(0, *duration)
		total.Reads, total.Locks = &reads, &locks
		more += "; reads " + reads.String() + "; locks " + locks.String()
	}
	total.showAs("writes", more)
}

func (s *apiServer) write(worker int, c *clientv3.Client) {
	random := rand.New(rand.NewSource(int64(worker)))
	own := make([]object, *objects / *workers)
	for n := range own {
		own[n] = newObject(worker, n, random, s.lease)
		own[n].revision = s.known[own[n].key]
	}
	for i := 0; s.Err() == nil; i++ {
		due := s.awaitTurn(worker, i)
		o := &own[i%len(own)]
		response, err := update(s.Context, c, o.key, o.next(random), o.revision, clientv3.WithLease(o.lease))
		if err != nil {
			s.failed(err)
		} else if response.Succeeded {
			o.revision = response.Header.Revision
			s.newest.Store(response.Header.Revision)
			s.requests.add(time.Since(due))
		} else if kvs := response.Responses[0].GetResponseRange().Kvs; len(kvs) > 0 {
			o.revision = kvs[0].ModRevision
		}
	}
}

func (s *apiServer) follow(watch clientv3.WatchChan, received *atomic.Int64, delays *samples) {
	var revision int64
	for response := range watch {
		if err := response.Err(); err != nil {
			fail(fmt.Errorf("watch: %w", err))
		}
		for _, event := range response.Events {
			if event.Kv.ModRevision <= revision {
				fail(fmt.Errorf("watch: revision %d after %d", event.Kv.ModRevision, revision))
			}
			revision = event.Kv.ModRevision
			if sent, found := s.sent.Load(change{string(event.Kv.Key), event.Kv.Version}); found {
				delays.add(time.Since(sent.(time.Time)))
			} else if sent, err := strconv.ParseInt(string(event.Kv.Value[:min(stampBytes, len(event.Kv.Value))]), 10, 64); err == nil {
				delays.add(time.Since(time.Unix(0, sent)))
			}
		}
		received.Add(int64(len(response.Events)))
	}
}

func awaitEvents(received []atomic.Int64, writes int) {
	deadline := time.Now().Add(patience)
	for i := range received {
		for received[i].Load() < int64(writes) && failures.Load() == 0 {
			if time.Now().After(deadline) {
				fail(fmt.Errorf("watch %d: %d events for %d writes", i, received[i].Load(), writes))
			}
			time.Sleep(10 * time.Millisecond)
		}
	}
}

func (s *apiServer) compactRegularly(c *clientv3.Client) {
	for old := int64(0); s.Err() == nil; time.Sleep(*compact) {
		if old > 0 {
			if _, err := c.Compact(s.Context, old); err != nil && !errors.Is(err, rpctypes.ErrCompacted) {
				s.failed(fmt.Errorf("compaction: %w", err))
			}
		}
		old = s.newest.Load()
	}
}

// list reads all objects again and again, in pages of the same revision and from each member in turn.
func (s *apiServer) list(clients []*clientv3.Client) {
	from, revision := pods, int64(0)
	for i := 0; s.Err() == nil && s.reach(time.Duration(i)*time.Second/time.Duration(*lists)); i++ {
		sent := time.Now()
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		page, err := clients[i%len(clients)].Get(ctx, from,
			clientv3.WithRange(clientv3.GetPrefixRangeEnd(pods)), clientv3.WithLimit(pageObjects), clientv3.WithRev(revision))
		cancel()
		if err == nil {
			s.pages.add(time.Since(sent))
		} else if !errors.Is(err, rpctypes.ErrCompacted) {
			fail(fmt.Errorf("list: %w", err))
		}
		if err != nil || !page.More {
			from, revision = pods, 0
			continue
		}
		from = string(page.Kvs[len(page.Kvs)-1].Key) + "\x00"
		if revision == 0 {
			revision = page.Header.Revision
		}
	}
}
