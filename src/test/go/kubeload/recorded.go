package main

import (
	"bytes"
	"compress/gzip"
	"context"
	_ "embed"
	"encoding/binary"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// README.md describes this file.
//
//go:embed pod-versions.bin.gz
var recording []byte

const versionsPerLife = 10

// lives has the successive versions of each recorded pod.
var lives = sync.OnceValue(func() (all [][]string) {
	var life []string
	for rest := must(io.ReadAll(must(gzip.NewReader(bytes.NewReader(recording))))); len(rest) > 0; {
		length := binary.BigEndian.Uint32(rest)
		if length == 0 {
			all, life = append(all, life), nil
		} else {
			life = append(life, string(rest[4:][:length]))
		}
		rest = rest[4+length:]
	}
	return all
})

func recordedLife(number int) []string { return lives()[number%len(lives())] }

// A replica is a succession of pods: when one is deleted, the next generation is created under a new key.
type replica struct {
	number, generation int
	// Of the pod's key; 0 until it is created.
	version, revision int64
}

func (r *replica) key() string {
	return fmt.Sprintf("%sreplicas/%d.%d", pods, r.number, r.generation)
}

// next returns the next write, and the version that its event will have.
func (r *replica) next() (clientv3.Op, int64) {
	life := recordedLife(r.number + r.generation)
	if r.generation == 0 {
		// The first pods begin at different ages, so that they are not all deleted at once.
		life = life[r.number%versionsPerLife:]
	}
	if r.version >= int64(len(life)) {
		return clientv3.OpDelete(r.key()), 0
	}
	return clientv3.OpPut(r.key(), life[r.version]), r.version + 1
}

// advance notes what the store has now. Version 0 means that the pod is deleted.
func (r *replica) advance(version, revision int64) {
	if version == 0 {
		*r = replica{number: r.number, generation: r.generation + 1}
	} else {
		r.version, r.revision = version, revision
	}
}

// newReplicas makes -objects replicas. They go on from the pods that an earlier run has left.
func newReplicas(existing []*mvccpb.KeyValue) []replica {
	lives()
	all := make([]replica, *objects)
	for number := range all {
		all[number].number = number
	}
	for _, kv := range existing {
		if name, found := strings.CutPrefix(string(kv.Key), pods+"replicas/"); found {
			number, generation, _ := strings.Cut(name, ".")
			if n := must(strconv.Atoi(number)); n < len(all) {
				all[n] = replica{n, must(strconv.Atoi(generation)), kv.Version, kv.ModRevision}
			}
		}
	}
	return all
}

// A change identifies a write in its event, because a recorded value has no room for the time.
type change struct {
	key     string
	version int64
}

// replay takes a worker's share of the replicas through their lives.
func (s *apiServer) replay(worker int, c *clientv3.Client) {
	share := len(s.replicas) / *workers
	for i := 0; s.Err() == nil; i++ {
		due := s.awaitTurn(worker, i)
		r := &s.replicas[worker*share+(worker+i)%share]
		key := r.key()
		write, version := r.next()
		s.sent.Store(change{key, version}, time.Now())
		response, err := ifUnchanged(s.Context, c, key, r.revision, write)
		if err != nil {
			s.failed(err)
		} else if response.Succeeded {
			r.advance(version, response.Header.Revision)
			s.newest.Store(response.Header.Revision)
			s.requests.add(time.Since(due))
		} else if kvs := response.Responses[0].GetResponseRange().Kvs; len(kvs) > 0 {
			r.advance(kvs[0].Version, kvs[0].ModRevision)
		} else {
			r.advance(0, 0)
		}
	}
}

// putRecorded writes -objects pods of one age into a folder, each with its own revision. Their keys sort by their numbers.
func putRecorded(ctx context.Context, c *clientv3.Client, folder string, age int) {
	inParallel(*objects, func(number int) {
		must(c.Put(ctx, fmt.Sprintf("%s%08d", folder, number), recordedLife(number)[age]))
	})
}
