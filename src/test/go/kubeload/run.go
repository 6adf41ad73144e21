package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// The longest wait for what a run needs before it begins and after it has ended.
const patience = time.Minute

var failures atomic.Int64

func fail(err error) {
	if failures.Add(1) == 1 {
		fmt.Fprintln(os.Stderr, "first error:", err)
	}
}

// A run lasts for -duration and collects the latencies of its requests.
type run struct {
	context.Context
	stop     context.CancelFunc
	begin    time.Time
	requests samples
	// The delays of the events that the requests cause, if the load watches them.
	events samples
}

func start(ctx context.Context) *run {
	ctx, stop := context.WithTimeout(ctx, *duration)
	return &run{Context: ctx, stop: stop, begin: time.Now()}
}

// failed counts an error, unless the end of the run has caused it. A server may see the deadline before the client does.
func (r *run) failed(err error) {
	if r.Err() == nil && time.Since(r.begin) < *duration-50*time.Millisecond {
		fail(err)
	}
	time.Sleep(10 * time.Millisecond)
}

// reach waits until this time of the run, and reports whether the run goes on.
func (r *run) reach(offset time.Duration) bool {
	select {
	case <-time.After(time.Until(r.begin.Add(offset))):
		return true
	case <-r.Done():
		return false
	}
}

// awaitTurn waits until a worker's request with this number is due at -rate, and returns that time.
func (r *run) awaitTurn(worker, number int) time.Time {
	if *rate == 0 {
		return time.Now()
	}
	due := r.begin.Add(time.Duration(number**workers+worker) * time.Second / time.Duration(*rate))
	time.Sleep(time.Until(due))
	return due
}

// pace begins -rate calls per second until the run ends, and then waits for them. No call waits for another.
func (r *run) pace(call func(number int, due time.Time)) {
	var calls sync.WaitGroup
	defer calls.Wait()
	for number := 0; ; number++ {
		offset := time.Duration(number) * time.Second / time.Duration(*rate)
		if !r.reach(offset) {
			return
		}
		calls.Go(func() { call(number, r.begin.Add(offset)) })
	}
}

// inParallel shares the numbers below count among -workers.
func inParallel(count int, each func(number int)) {
	var done sync.WaitGroup
	for worker := range *workers {
		done.Go(func() {
			for number := worker; number < count; number += *workers {
				each(number)
			}
		})
	}
	done.Wait()
}

// work runs the workers and prints the intervals. It returns the summary of the whole run.
func (r *run) work(count int, worker func(number int)) summary {
	defer r.stop()
	var done sync.WaitGroup
	for number := range count {
		done.Go(func() { worker(number) })
	}
	for mark := *every; *every > 0 && mark <= *duration; mark += *every {
		marks = append(marks, mark)
	}
	slices.Sort(marks)
	seen, seenEvents, from := 0, 0, time.Duration(0)
	for _, mark := range slices.Compact(marks) {
		goesOn := r.reach(mark)
		until := time.Since(r.begin)
		part := r.requests.since(seen, until-from)
		part.At = mark.Seconds()
		if events := r.events.since(seenEvents, until-from); events.Count > 0 {
			part.Events, seenEvents = &events, seenEvents+events.Count
		}
		show(part, "  at %3.0f s: %6.0f/s %s", until.Seconds(), part.PerSecond, part)
		seen, from = seen+part.Count, until
		if !goesOn {
			break
		}
	}
	<-r.Done()
	elapsed := min(time.Since(r.begin), *duration)
	done.Wait()
	return r.requests.since(0, elapsed)
}

type samples struct {
	mutex sync.Mutex
	all   []time.Duration
}

func (s *samples) add(latency time.Duration) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.all = append(s.all, latency)
}

// since sums up the samples from this index on, which were taken in this time.
func (s *samples) since(index int, elapsed time.Duration) summary {
	s.mutex.Lock()
	part := slices.Clone(s.all[index:])
	s.mutex.Unlock()
	result := summary{Count: len(part), Failed: failures.Load()}
	if len(part) > 0 {
		slices.Sort(part)
		at := func(quantile float64) float64 { return millis(part[int(quantile*float64(len(part)-1))]) }
		result.PerSecond = float64(len(part)) / elapsed.Seconds()
		result.P50, result.P99, result.Max = at(.5), at(.99), at(1)
	}
	return result
}

type summary struct {
	At        float64  `json:"atSeconds,omitempty"`
	Count     int      `json:"count"`
	PerSecond float64  `json:"perSecond"`
	P50       float64  `json:"p50Millis"`
	P99       float64  `json:"p99Millis"`
	Max       float64  `json:"maxMillis"`
	Failed    int64    `json:"failed,omitempty"`
	Events    *summary `json:"events,omitempty"`
	Lists     *summary `json:"lists,omitempty"`
	Reads     *summary `json:"reads,omitempty"`
	Locks     *summary `json:"locks,omitempty"`
	// How many calls have failed with each message.
	Errors map[string]int `json:"errors,omitempty"`
}

func (s summary) String() string {
	if s.Count == 0 {
		return "none"
	}
	return fmt.Sprintf("p50 %.1f p99 %.1f max %.0f ms", s.P50, s.P99, s.Max)
}

func (s summary) showAs(requests, more string) {
	s.Failed = failures.Load()
	show(s, "%d %s %.0f/s %s%s; failed %d", s.Count, requests, s.PerSecond, s, more, s.Failed)
}

func show(value any, format string, arguments ...any) {
	if *asJSON {
		fmt.Printf("%s\n", must(json.Marshal(value)))
	} else {
		fmt.Printf(format+"\n", arguments...)
	}
}

func millis(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
