package compat

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func TestExpiryDeletesKeysAndNeverComesEarly(t *testing.T) {
	t.Parallel()
	client, prefix := newClient(t), uniquePrefix(t)
	watch := client.Watch(deadline(t), prefix, clientv3.WithPrefix(), clientv3.WithFilterPut(), clientv3.WithCreatedNotify())
	require.True(t, nextResponse(t, watch).Created)
	start := time.Now()
	lease, err := client.Grant(deadline(t), 2)
	require.NoError(t, err)
	for !attached(t, client, lease.ID, prefix+"b", prefix+"a") {
		start = time.Now()
		lease, err = client.Grant(deadline(t), 2)
		require.NoError(t, err)
	}

	events := nextEvents(t, watch, 2)

	require.GreaterOrEqual(t, time.Since(start), time.Duration(lease.TTL)*time.Second)
	require.Equal(t, []string{"DELETE a", "DELETE b"}, told(prefix, events))
	require.Equal(t, events[0].Kv.ModRevision, events[1].Kv.ModRevision)
	gone, err := client.TimeToLive(deadline(t), lease.ID)
	require.NoError(t, err)
	require.EqualValues(t, -1, gone.TTL)
}

// attached gives the lease its keys at once. On a busy machine, a short lease may have ended before.
func attached(t *testing.T, client *clientv3.Client, lease clientv3.LeaseID, keys ...string) bool {
	t.Helper()
	var puts []clientv3.Op
	for _, key := range keys {
		puts = append(puts, clientv3.OpPut(key, "", clientv3.WithLease(lease)))
	}
	_, err := client.Txn(deadline(t)).Then(puts...).Commit()
	if err == rpctypes.ErrLeaseNotFound {
		return false
	}
	require.NoError(t, err)
	return true
}

func TestKeepAliveOutlivesTheGrantedTime(t *testing.T) {
	t.Parallel()
	for tries := 1; ; tries++ {
		end := measureStandstill(t)
		kept := outlives(t)
		stood := end()
		if kept {
			return
		}
		require.True(t, stood >= 500*time.Millisecond && tries < 5, "a renewal was late in attempt %d, and the machine stood still for %v", tries, stood)
		fmt.Printf("repeating %s, because the machine stood still for %v\n", t.Name(), stood)
	}
}

// measureStandstill adds up for how long this process does not run, without short delays, until the result is called.
func measureStandstill(t *testing.T) func() time.Duration {
	const tick, lateMax = 10 * time.Millisecond, 50 * time.Millisecond
	var ended atomic.Bool
	t.Cleanup(func() { ended.Store(true) })
	total := make(chan time.Duration, 1)
	go func() {
		var stood time.Duration
		for looked := time.Now(); !ended.Load(); {
			time.Sleep(tick)
			now := time.Now()
			if late := now.Sub(looked) - tick; late > lateMax {
				stood += late
			}
			looked = now
		}
		total <- stood
	}()
	return func() time.Duration {
		ended.Store(true)
		return <-total
	}
}

func outlives(t *testing.T) bool {
	client, prefix := newClient(t), uniquePrefix(t)
	watch := client.Watch(deadline(t), prefix, clientv3.WithPrefix(), clientv3.WithFilterPut(), clientv3.WithCreatedNotify())
	require.True(t, nextResponse(t, watch).Created)
	kept, witness := grant(t, client, 3), grant(t, client, 5)
	if !attached(t, client, kept, prefix+"kept") || !attached(t, client, witness, prefix+"witness") {
		return false
	}
	answers, err := client.KeepAlive(deadline(t), kept)
	require.NoError(t, err)
	var renewed atomic.Int64
	var late atomic.Bool
	isLate := func() bool { return time.Now().UnixNano()-renewed.Load() > int64(2*time.Second) }
	renewed.Store(time.Now().UnixNano())
	go func() {
		for range answers {
			late.Store(late.Load() || isLate())
			renewed.Store(time.Now().UnixNano())
		}
	}()

	gone := told(prefix, nextEvents(t, watch, 1))
	left := names(prefix, get(t, client, prefix, clientv3.WithPrefix()).Kvs)

	if late.Load() || isLate() {
		return false
	}
	// The witness lives longer than the other lease was granted for, yet it is the one to go.
	require.Equal(t, []string{"DELETE witness"}, gone)
	require.Equal(t, []string{"kept"}, left)
	return true
}
