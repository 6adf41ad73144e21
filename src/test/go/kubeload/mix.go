package main

import (
	"context"
	"fmt"
	"math/rand"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	podBytesMin, podBytesMax = 10_000, 20_000
	leaseBytes, eventBytes   = 500, 700
	changedFields            = 4
	probePause               = 20 * time.Millisecond
	hourSeconds              = 3600
)

// An object belongs to one writer.
type object struct {
	key string
	// What an update leaves as it is, apart from a few fields. Without it, each value is a new one.
	body     string
	lease    clientv3.LeaseID
	revision int64
}

// newObject makes a pod. In the mix, it makes three pods, a node's lease and an event in turn.
func newObject(worker, number int, r *rand.Rand, lease clientv3.LeaseID) object {
	name := fmt.Sprintf("namespace-%d/pod-%d", worker, number)
	if !*mix {
		return object{key: pods + name}
	}
	body := func(bytes int) string { return text()[r.Intn(textBytes-bytes):][:bytes] }
	switch (worker + number) % 5 {
	case 1:
		return object{key: registry + "leases/" + name, body: body(leaseBytes)}
	case 3:
		return object{key: registry + "events/" + name, body: body(eventBytes), lease: lease}
	}
	return object{key: pods + name, body: body(podBytesMin + r.Intn(podBytesMax-podBytesMin))}
}

// next is the value of an update. It begins with the time.
func (o *object) next(r *rand.Rand) string {
	stamp := fmt.Sprint(time.Now().UnixNano())
	if o.body == "" {
		return stamp + value(r)[stampBytes:]
	}
	changed := []byte(o.body)
	for field := range changedFields {
		copy(changed[field*len(changed)/changedFields:], stamp)
	}
	return string(changed)
}

// probe times a request again and again beside the writes, at each member in turn.
func (r *run) probe(taken *samples, request func(ctx context.Context, number int) error) {
	for number := 0; r.Err() == nil; number++ {
		sent := time.Now()
		if err := request(r, number); err != nil {
			r.failed(err)
		} else {
			taken.add(time.Since(sent))
		}
		time.Sleep(probePause)
	}
}

// readPod reads linearizably.
func readPod(clients []*clientv3.Client) func(context.Context, int) error {
	return func(ctx context.Context, number int) error {
		_, err := clients[number%len(clients)].Get(ctx, fmt.Sprintf("%snamespace-0/pod-%d", pods, 5*(number%4)))
		return err
	}
}

func (r *run) readAtRandom(c *clientv3.Client) {
	for r.Err() == nil {
		if _, err := c.Get(r, fmt.Sprintf("%snamespace-%d/pod-%d", pods, rand.Intn(*workers), rand.Intn(*objects / *workers))); err != nil {
			r.failed(err)
		}
	}
}

// takeLock takes a free lock and gives it back.
func takeLock(clients []*clientv3.Client, lease clientv3.LeaseID) func(context.Context, int) error {
	var locks []*concurrency.Mutex
	for _, c := range clients {
		locks = append(locks, concurrency.NewMutex(must(concurrency.NewSession(c, concurrency.WithLease(lease))), fmt.Sprintf("/locks/%x", lease)))
	}
	return func(ctx context.Context, number int) error {
		lock := locks[number%len(locks)]
		if err := lock.Lock(ctx); err != nil {
			return err
		}
		return lock.Unlock(ctx)
	}
}
