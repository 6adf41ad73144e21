package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
)

// kind describes the windows of a connection and what shares it.
type kind struct {
	name string
	// Fixed HTTP/2 windows in bytes. Without them, gRPC adapts its windows to the traffic.
	streamWindow, connectionWindow int32
	writers, keysPerWriter         int
	watches                        int
	// The largest value. Small ones are the most frequent, see valueSize.
	valueBytesMax int
	// Calls stay open until the member ends them, which it does with a reset.
	closesLate bool
}

// backlogMax is how many events a watcher may be behind. The members keep their history for the slowest one, which may get
// two events in a second, so with a large limit their memory would follow the speed of the machine.
func (k kind) backlogMax() uint64 { return uint64(20 + 2*k.writers) }

// Each member gets one connection of each kind.
var kinds = []kind{
	{name: "adaptive windows", writers: 8, keysPerWriter: 20, watches: 1, valueBytesMax: 1 << 20},
	{name: "smallest windows", streamWindow: 64 << 10, connectionWindow: 64 << 10,
		writers: 4, keysPerWriter: 10, watches: 2, valueBytesMax: 1 << 20, closesLate: true},
	{name: "many calls", streamWindow: 64 << 10, connectionWindow: 16 << 20,
		writers: 100, keysPerWriter: 2, watches: 2, valueBytesMax: 32 << 10},
	{name: "many watches", streamWindow: 1_000_000, connectionWindow: 90_000,
		writers: 2, keysPerWriter: 10, watches: 60, valueBytesMax: 4 << 10, closesLate: true},
}

const (
	listGap  = 500 * time.Millisecond
	leaseGap = 200 * time.Millisecond
)

// client is one connection. It has keys of its own, so that the bytes of another connection are wrong bytes.
type client struct {
	run         *soak
	endpoint    string
	kind        kind
	connection  *grpc.ClientConn
	kv          pb.KVClient
	prefix, end []byte
	// What the member has acknowledged for these keys.
	acknowledged ledger
	// Those who watch these keys, on this connection or another.
	watchers []*watcher
	// No list of these keys is older than this revision.
	newest atomic.Int64
}

func connect(run *soak, endpoint string, kind kind, transport credentials.TransportCredentials) (*client, error) {
	name := fmt.Sprintf("/soak/%016x", rand.Uint64())
	c := &client{run: run, endpoint: endpoint, kind: kind, prefix: []byte(name + "/"), end: []byte(name + "0")}
	var connected atomic.Bool
	options := []grpc.DialOption{
		grpc.WithTransportCredentials(transport),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(1 << 30)),
		// gRPC would replace a lost connection without a word.
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			if connected.Swap(true) {
				return nil, errors.New("the connection was lost")
			}
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		}),
	}
	if kind.streamWindow > 0 {
		options = append(options, grpc.WithStaticStreamWindowSize(kind.streamWindow),
			grpc.WithStaticConnWindowSize(kind.connectionWindow))
	}
	var err error
	c.connection, err = grpc.NewClient("passthrough:///"+endpoint, options...)
	c.kv = pb.NewKVClient(c.connection)
	return c, err
}

func (c *client) close() { _ = c.connection.Close() }

func (c *client) String() string { return fmt.Sprintf("%s (%s)", c.endpoint, c.kind.name) }

func (c *client) work(ctx context.Context) {
	for number := range c.kind.writers {
		c.run.repeat(ctx, c.String()+": transaction", 0, c.paced(ctx, newWriter(c, number).step))
	}
	c.run.repeat(ctx, c.String()+": list", listGap, func(_ context.Context, r *rand.Rand) error { return c.list(ctx, r) })
	c.run.repeat(ctx, c.String()+": lease", leaseGap, c.paced(ctx, c.lease))
}

// paced lets a step that writes wait for the watchers. Its time counts from then on.
func (c *client) paced(ctx context.Context, write step) step {
	return func(_ context.Context, r *rand.Rand) error {
		for _, watcher := range c.watchers {
			if err := watcher.keepUp(ctx, c.kind.backlogMax(), patience); err != nil {
				return err
			}
		}
		limited, done := context.WithTimeout(ctx, patience)
		defer done()
		return write(limited, r)
	}
}

func (c *client) txn(ctx context.Context, request *pb.TxnRequest) (*pb.TxnResponse, error) {
	call, err := c.connection.NewStream(ctx, &grpc.StreamDesc{ClientStreams: c.kind.closesLate}, pb.KV_Txn_FullMethodName)
	if err != nil {
		return nil, err
	}
	// RecvMsg reports the cause if this fails.
	_ = call.SendMsg(request)
	response := new(pb.TxnResponse)
	return response, call.RecvMsg(response)
}
