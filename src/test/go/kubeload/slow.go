package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"sync"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
)

const (
	slowFolder     = "/slow/"
	slowValueBytes = 15_000
	// In bytes per second.
	slowRate   = 100_000
	backupRate = 8_000_000
)

// fillForSlowClients writes the -objects that slow clients read. Then it fills 97 % of the quota with versions of -size
// that differ in eight bytes, which are the deltas that take most of the heap.
func fillForSlowClients(ctx context.Context, c *clientv3.Client) {
	inParallel(*objects, func(number int) {
		must(c.Put(ctx, fmt.Sprint(slowFolder, number), string(noise(slowValueBytes))))
	})
	values := make([][]byte, 1000)
	for i := range values {
		values[i] = noise(*size)
	}
	for versions := 0; ; {
		status := must(pb.NewMaintenanceClient(c.ActiveConnection()).Status(ctx, &pb.StatusRequest{}))
		if status.DbSizeInUse >= status.DbSizeQuota/100*97 {
			fmt.Printf("%d versions take %d of %d bytes\n", versions, status.DbSizeInUse, status.DbSizeQuota)
			return
		}
		puts := make([]clientv3.Op, 100)
		for i := range puts {
			key := versions % len(values)
			binary.BigEndian.PutUint64(values[key], uint64(versions))
			puts[i] = clientv3.OpPut(fmt.Sprint("/versions/", key), string(values[key]))
			versions++
		}
		must(c.Txn(ctx).Then(puts...).Commit())
	}
}

func noise(length int) []byte {
	value := make([]byte, length)
	must(rand.Read(value))
	return value
}

// readSlowly runs clients that are slow but steady, all at once. None of them tries again, so each must finish.
func readSlowly(ctx context.Context, address string) {
	kinds := []struct {
		name  string
		count int
		rate  int
		read  func(context.Context, *grpc.ClientConn) error
	}{
		{"watchers", *watchers, slowRate, watchSlowly},
		{"lists", *watchers / 6, slowRate, listSlowly},
		{"exports", *watchers / 30, slowRate, func(ctx context.Context, _ *grpc.ClientConn) error { return exportSlowly(ctx, address) }},
		{"backups", 1, backupRate, backUpSlowly},
	}
	// One after the other, because hundreds of handshakes at once would time out on a busy machine.
	connections := map[string][]*grpc.ClientConn{}
	for _, kind := range kinds {
		for range kind.count {
			connection := connectSlowly(address, kind.rate)
			must(pb.NewKVClient(connection).Range(ctx, &pb.RangeRequest{Key: []byte(slowFolder + "0"), Serializable: true, KeysOnly: true}))
			connections[kind.name] = append(connections[kind.name], connection)
		}
	}
	var all sync.WaitGroup
	began := time.Now()
	for _, kind := range kinds {
		all.Go(func() {
			var clients sync.WaitGroup
			for _, connection := range connections[kind.name] {
				clients.Go(func() {
					if err := kind.read(ctx, connection); err != nil {
						fatal(fmt.Errorf("%s: %w", kind.name, err))
					}
				})
			}
			clients.Wait()
			fmt.Printf("%d %s have ended after %.0f s\n", kind.count, kind.name, time.Since(began).Seconds())
		})
	}
	all.Wait()
}

func watchSlowly(ctx context.Context, connection *grpc.ClientConn) error {
	stream := must(pb.NewWatchClient(connection).Watch(ctx))
	watcher := &pb.WatchCreateRequest{Key: []byte(slowFolder), RangeEnd: []byte(clientv3.GetPrefixRangeEnd(slowFolder)), StartRevision: 1}
	if err := stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: watcher}}); err != nil {
		return err
	}
	for revision := int64(1); revision <= int64(*objects); {
		response, err := stream.Recv()
		if err != nil {
			return err
		}
		for _, event := range response.Events {
			if revision++; event.Kv.ModRevision != revision || len(event.Kv.Value) != slowValueBytes {
				return fmt.Errorf("got revision %d with %d bytes instead of %d", event.Kv.ModRevision, len(event.Kv.Value), revision)
			}
		}
	}
	return nil
}

func listSlowly(ctx context.Context, connection *grpc.ClientConn) error {
	request := &pb.RangeRequest{Key: []byte(slowFolder), RangeEnd: []byte(clientv3.GetPrefixRangeEnd(slowFolder))}
	response, err := pb.NewKVClient(connection).Range(ctx, request)
	if err == nil && len(response.Kvs) != *objects {
		return fmt.Errorf("got %d keys", len(response.Kvs))
	}
	return err
}

// exportSlowly uses HTTP/1.1, which has no flow control besides that of TCP.
func exportSlowly(ctx context.Context, address string) error {
	dial := func(ctx context.Context, _, address string) (net.Conn, error) {
		return dialSlowly(ctx, address, slowRate)
	}
	http1 := secure().Clone()
	http1.NextProtos = nil
	client := http.Client{Transport: &http.Transport{DialContext: dial, TLSClientConfig: http1}}
	request := must(http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/kv?prefix="+slowFolder, nil))
	request.Header.Set("Accept", "application/x-ndjson")
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	lines, err := io.ReadAll(response.Body)
	if err == nil && (bytes.Count(lines, []byte("\n")) != *objects+1 || len(lines) < *objects*slowValueBytes) {
		return fmt.Errorf("got %s with %d bytes: %.200s", response.Status, len(lines), lines)
	}
	return err
}

func backUpSlowly(ctx context.Context, connection *grpc.ClientConn) error {
	stream, err := pb.NewMaintenanceClient(connection).Snapshot(ctx, &pb.SnapshotRequest{})
	for err == nil {
		_, err = stream.Recv()
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

func connectSlowly(address string, bytesPerSecond int) *grpc.ClientConn {
	dial := func(ctx context.Context, address string) (net.Conn, error) {
		return dialSlowly(ctx, address, bytesPerSecond)
	}
	return must(grpc.NewClient("passthrough:///"+address, grpc.WithContextDialer(dial), grpc.WithTransportCredentials(credentials.NewTLS(secure())),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32))))
}

// dialSlowly asks for the packets of Ethernet. With those of the loopback device, the kernel would buffer megabytes.
func dialSlowly(ctx context.Context, address string, bytesPerSecond int) (net.Conn, error) {
	dialer := net.Dialer{Control: func(_, _ string, socket syscall.RawConn) (err error) {
		failure := socket.Control(func(fd uintptr) {
			err = errors.Join(syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, syscall.TCP_MAXSEG, 1460),
				syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_RCVBUF, bytesPerSecond/4))
		})
		return errors.Join(failure, err)
	}}
	connection, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	return slowLink{connection, bytesPerSecond}, nil
}

type slowLink struct {
	net.Conn
	bytesPerSecond int
}

func (link slowLink) Read(buffer []byte) (int, error) {
	count, err := link.Conn.Read(buffer)
	time.Sleep(time.Second * time.Duration(count) / time.Duration(link.bytesPerSecond))
	return count, err
}
