package main

import (
	"context"
	"fmt"
	"math/rand"
	"slices"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	localPrefix = registry + "local/"
	localKeys   = 50
	callTimeout = 10 * time.Second
)

// An experience is what the clients of one member have seen.
type experience struct {
	Calls   int            `json:"calls"`
	Failed  int            `json:"failed"`
	Errors  map[string]int `json:"errors"`
	Slowest float64        `json:"slowestMillis"`
	// The longest time in which no write succeeded.
	Pause float64 `json:"pauseMillis"`
	// Reads that lacked a write which any member had acknowledged before.
	StaleReads int `json:"staleReads"`
	// Events that never came, or came twice or out of order.
	MissedEvents int `json:"missedEvents"`
	// The longest time from the acknowledgement of a write to its event.
	SlowestEvent float64 `json:"slowestEventMillis"`
	EndedWatches int     `json:"endedWatches"`
	LostLocks    int     `json:"lostLocks"`
	DoubleLocks  int     `json:"doubleLocks"`
}

// A ledger has the writes that the members have acknowledged. Its mutex also guards all localClients.
type ledger struct {
	sync.Mutex
	acknowledged map[int64]time.Time
	newest       int64
}

// A localClient knows only one member, as the API server of kubeadm does.
type localClient struct {
	*ledger
	client    *clientv3.Client
	seen      experience
	lastWrite time.Time
	events    map[int64]time.Time
	watched   int64
}

// callLocally writes, reads, watches and holds a lock at each member. It prints a line when it has begun, and one with
// the experience at each member. What goes wrong is its result, and does not change the exit code.
func callLocally(ctx context.Context, clients []*clientv3.Client) {
	// Calls, watches and locks outlast the run, whose end would otherwise hide a stall.
	lasting, stop := context.WithCancel(context.Background())
	defer stop()
	if *untilIndex > 0 {
		lengthenLog(ctx, clients)
	}
	book := &ledger{acknowledged: map[int64]time.Time{}}
	var locals []*localClient
	var locks []*heldLock
	for i, c := range clients {
		l := &localClient{ledger: book, client: c, events: map[int64]time.Time{}, seen: experience{Errors: map[string]int{}}}
		l.watched = must(c.Get(ctx, localPrefix)).Header.Revision
		go l.watch(lasting)
		locals, locks = append(locals, l), append(locks, holdLock(lasting, c, clients[(i+1)%len(clients)]))
	}
	text()
	r := start(ctx)
	show("begun", "begun")
	r.work(len(locals), func(i int) {
		if *rate > 0 {
			locals[i].callAtRate(r, i)
		}
	})
	var all []experience
	for i, l := range locals {
		seen := l.sumUp()
		seen.LostLocks, seen.DoubleLocks = locks[i].release(lasting)
		all = append(all, seen)
	}
	show(all, "%+v", all)
}

// lengthenLog needs few -workers, because writes that arrive together share an entry.
func lengthenLog(ctx context.Context, clients []*clientv3.Client) {
	for {
		missing := *untilIndex - int(must(clients[0].Status(ctx, clients[0].Endpoints()[0])).RaftIndex)
		if missing <= 0 {
			return
		}
		inParallel(missing, func(number int) {
			must(clients[number%len(clients)].Put(ctx, fmt.Sprint(registry, "filler/", number%localKeys), ""))
		})
	}
}

func (l *localClient) callAtRate(r *run, member int) {
	// The usual client would repeat a read, and so hide its failure.
	kv := pb.NewKVClient(l.client.ActiveConnection())
	l.lastWrite = r.begin
	var lastDue time.Time
	r.pace(func(number int, due time.Time) {
		ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
		defer cancel()
		key := fmt.Append(nil, localPrefix, member, "/", number/2%localKeys)
		var err error
		if number%2 == 0 {
			err = l.write(ctx, kv, &pb.PutRequest{Key: key, Value: []byte(value(rand.New(rand.NewSource(due.UnixNano()))))})
		} else {
			err = l.read(ctx, kv, key)
		}
		l.Lock()
		defer l.Unlock()
		lastDue = slices.MaxFunc([]time.Time{lastDue, due}, time.Time.Compare)
		l.seen.Calls++
		l.seen.Slowest = max(l.seen.Slowest, millis(time.Since(due)))
		if err != nil {
			l.seen.Failed++
			l.seen.Errors[err.Error()]++
		}
	})
	l.seen.Pause = max(l.seen.Pause, millis(lastDue.Sub(l.lastWrite)))
}

func (l *localClient) write(ctx context.Context, kv pb.KVClient, request *pb.PutRequest) error {
	response, err := kv.Put(ctx, request)
	if err != nil {
		return err
	}
	l.Lock()
	defer l.Unlock()
	l.seen.Pause = max(l.seen.Pause, millis(time.Since(l.lastWrite)))
	l.lastWrite = time.Now()
	l.acknowledged[response.Header.Revision] = l.lastWrite
	l.newest = max(l.newest, response.Header.Revision)
	return nil
}

func (l *localClient) read(ctx context.Context, kv pb.KVClient, key []byte) error {
	l.Lock()
	newest := l.newest
	l.Unlock()
	response, err := kv.Range(ctx, &pb.RangeRequest{Key: key})
	if err == nil && response.Header.Revision < newest {
		l.Lock()
		defer l.Unlock()
		l.seen.StaleReads++
	}
	return err
}

// watch requires a leader, as an API server does, and goes on where the member has ended it.
func (l *localClient) watch(ctx context.Context) {
	for ; ctx.Err() == nil; time.Sleep(time.Second) {
		for response := range l.client.Watch(clientv3.WithRequireLeader(ctx), localPrefix, clientv3.WithPrefix(), clientv3.WithRev(l.watched+1)) {
			l.Lock()
			for _, event := range response.Events {
				if event.Kv.ModRevision <= l.watched {
					l.seen.MissedEvents++
				}
				l.watched = event.Kv.ModRevision
				l.events[l.watched] = time.Now()
			}
			l.Unlock()
		}
		l.Lock()
		l.seen.EndedWatches++
		l.Unlock()
	}
}

// sumUp waits for the events of all acknowledged writes.
func (l *localClient) sumUp() experience {
	l.Lock()
	defer l.Unlock()
	for deadline := time.Now().Add(patience); l.watched < l.newest && time.Now().Before(deadline); l.Lock() {
		l.Unlock()
		time.Sleep(20 * time.Millisecond)
	}
	for revision, written := range l.acknowledged {
		if arrived, ok := l.events[revision]; ok {
			l.seen.SlowestEvent = max(l.seen.SlowestEvent, millis(arrived.Sub(written)))
		} else {
			l.seen.MissedEvents++
		}
	}
	return l.seen
}
