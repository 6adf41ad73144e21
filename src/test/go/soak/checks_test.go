package main

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
)

// threePuts returns the events of one key, and a watcher that expects them.
func threePuts() ([]*mvccpb.Event, *watcher) {
	r, key := rand.New(rand.NewPCG(1, 1)), []byte("/a/key")
	w := &watcher{prefix: []byte("/a/"), acknowledged: new(ledger), state: map[string]version{}, revision: new(atomic.Int64)}
	var events []*mvccpb.Event
	var before version
	for i := range 3 {
		event := &mvccpb.Event{Kv: &mvccpb.KeyValue{Key: key, Value: newValue(r, key, 1000), ModRevision: int64(i + 1)}}
		if i > 0 {
			event.PrevKv = &mvccpb.KeyValue{Key: key, Value: bytes.Clone(events[i-1].Kv.Value), ModRevision: int64(i)}
		}
		after := version{event.Kv.ModRevision, checksumOf(event.Kv.Value)}
		w.acknowledged.add(before, after)
		events, before = append(events, event), after
	}
	return events, w
}

func TestAWatcherNoticesEachDamage(t *testing.T) {
	type events = []*mvccpb.Event
	for expected, damage := range map[string]func(events) events{
		"":                            func(e events) events { return e },
		"wrong bytes in \"/a/key\"":   func(e events) events { e[1].Kv.Value[50] ^= 1; return e },
		"wrong bytes in \"/a/kex\"":   func(e events) events { e[0].Kv.Key = []byte("/a/kex"); return e },
		"previous value: wrong bytes": func(e events) events { e[2].PrevKv.Value[0] ^= 1; return e },
		"an event is missing":         func(e events) events { return slices.Delete(e, 1, 2) },
		"revision 2 follows 2":        func(e events) events { return slices.Insert(e, 1, e[1]) },
		"2 events for 3":              func(e events) events { return e[:2] },
		"the events differ":           func(e events) events { e[2].Kv.Value = e[0].Kv.Value; return e },
	} {
		t.Run(expected, func(t *testing.T) {
			sent, w := threePuts()
			var err error
			for _, event := range damage(sent) {
				if err == nil {
					err = w.apply(event)
				}
			}
			if err == nil {
				err = w.compare()
			}
			if (err == nil) != (expected == "") || err != nil && !strings.Contains(err.Error(), expected) {
				t.Errorf("got %v", err)
			}
		})
	}
}

func TestValuesHaveAllSizes(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	var sizes []int
	for range 100_000 {
		sizes = append(sizes, valueSize(r, 1<<20))
	}
	if slices.Min(sizes) != 100 || slices.Max(sizes) != 1<<20 {
		t.Errorf("sizes from %d to %d", slices.Min(sizes), slices.Max(sizes))
	}
}

func TestOnlyLastingGrowthFails(t *testing.T) {
	for name, c := range map[string]struct {
		samples []int
		fails   bool
	}{
		"a leak":             {[]int{100, 110, 120, 130, 140, 150, 160, 170}, true},
		"a cache that fills": {[]int{100, 300, 500, 500, 501, 501, 502, 502}, false},
		"one step":           {[]int{100, 100, 100, 100, 200, 200, 200, 200}, false},
		"one step and noise": {[]int{415, 742, 946, 951}, false},
		"growth that slows":  {[]int{476, 858, 1003, 1088}, true},
	} {
		if keepsGrowing(c.samples, 0) != c.fails {
			t.Errorf("%s: expected to fail: %v", name, c.fails)
		}
	}
}

func TestAWatcherThatLacksTooMuchMustNotStandStill(t *testing.T) {
	w := &watcher{acknowledged: new(ledger), revision: new(atomic.Int64)}
	w.acknowledged.count.Store(3)
	w.seen.count.Store(1)
	if err := w.keepUp(t.Context(), 2, time.Millisecond); err != nil {
		t.Error(err)
	}
	if w.keepUp(t.Context(), 1, time.Millisecond) == nil {
		t.Error("a watcher that gets nothing has passed")
	}
}
