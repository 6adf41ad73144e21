// Kubeload puts the load of a Kubernetes API server on a store: objects of about 2 KiB, each updated by a transaction
// that compares its revision; one watch with previous values for each endpoint; a compaction now and then. It prints one
// line for each interval and one for the whole run. With -rate, latency counts from when a write was due. SIGINT ends
// the run early. It exits with 1 if a call has failed or a watch has missed an event.
package main

import (
	"context"
	"crypto/tls"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

var (
	endpoints   = flag.String("endpoints", "127.0.0.1:2379", "host:port of each member, separated by commas; host:port/name for the tenant with that host name")
	certs       = flag.String("certs", "", "use TLS with ca.crt, client.crt and client.key in this directory")
	workers     = flag.Int("workers", 100, "writers")
	objects     = flag.Int("objects", 20000, "keys")
	size        = flag.Int("size", 2048, "bytes of a value")
	duration    = flag.Duration("duration", 20*time.Second, "how long to run")
	compact     = flag.Duration("compact", 15*time.Second, "compact what is older than this, this often")
	rate        = flag.Int("rate", 0, "requests per second; 0 is as fast as possible")
	lists       = flag.Int("lists", 0, "beside the writes, read this many pages of 500 objects per second")
	mix         = flag.Bool("mix", false, "pods of 10 to 20 KB whose updates change a few fields, with small leases and events; instead of -size")
	recorded    = flag.Bool("recorded", false, "the successive versions of real pods, from their creation to their deletion; instead of -size")
	probes      = flag.Bool("probes", false, "beside the writes, time single reads and locks")
	coldReaders = flag.Int("cold-readers", 0, "beside the writes, this many clients read objects at random")
	watchers    = flag.Int("watchers", 0, "beside the writes, watch this many keys that do not change")

	every  = flag.Duration("every", 0, "print a line this often")
	asJSON = flag.Bool("json", false, "print each line as JSON")
	marks  []time.Duration

	fill       = flag.Int("fill", 0, "only write this many other keys, 50 in a transaction")
	first      = flag.Bool("first", false, "only time one transaction, one watch and one compaction")
	keepalives = flag.Bool("keepalives", false, "only renew leases, one for each worker")
	leases     = flag.Int("leases", 0, "only grant this many leases, renew them once and let them expire")
	ttl        = flag.Duration("ttl", time.Minute, "of these leases; longer than it takes to grant all")
	lag        = flag.Bool("lag", false, "only watch the objects that another kubeload writes; latency is the age of each event")
	repeat     = flag.String("repeat", "", "only send the same `put or range` again and again, as cheaply as possible")
	listCall   = flag.String("list", "", "only list a folder of -objects again and again, with `range or stream`")
	pageKeys   = flag.Int64("page", 0, "with -list, the keys of a page; 0 is all")
	keysOnly   = flag.Bool("keys-only", false, "with -list, leave out the values")
	catchUp    = flag.Bool("catch-up", false, "only let one watcher after the other read two versions of -objects from the history, or ten with -recorded")
	oldList    = flag.Bool("old-list", false, "after -catch-up -recorded, only list the first versions of these -objects again and again")
	listers    = flag.Int("listers", 0, "only let this many clients list a folder of -objects recorded pods, in pages of 500")
	countOnly  = flag.Bool("count-only", false, "with -listers, only count the pods")
	resume     = flag.Int("resume", 0, "only let -watchers clients resume at once, this many `revisions` behind")
	fanout     = flag.Bool("fanout", false, "only send changes at -rate to -watchers clients")
	steady     = flag.Bool("steady", false, "only write and read at -rate from one client of all endpoints, and count its errors")
	local      = flag.Bool("local", false, "only write and read at -rate, watch and hold a lock at each endpoint, and tell what each has seen")
	untilIndex = flag.Int("until-index", 0, "before -local, write until the Raft log has this `index`")
	exhaust    = flag.Bool("exhaust", false, "only write recorded pods until the store has no space")
	slow       = flag.String("slow", "", "only `fill or read`: fill the quota, or let -watchers and other clients read -objects over slow links; needs -certs")

	turns        = flag.Bool("turns", false, "write at -rate for -duration after each line of input, and print every latency")
	apiServerURL = flag.String("apiserver", "", "take the turns at this `URL` of a real API server, with admin.crt in -certs")
	stores       = flag.Bool("stores", false, "in the turns, each endpoint is a store of its own, with -objects from the start")
	harmful      = flag.String("harm", "", "only `flood, list, delete or compact`, as fast as the limits of a tenant allow")
)

func main() {
	flag.Func("at", "print a line at this `time` of the run; can be repeated", func(text string) error {
		mark, err := time.ParseDuration(text)
		marks = append(marks, mark)
		return err
	})
	flag.Parse()
	if *workers < 1 || *objects < *workers || *size < stampBytes || *size >= textBytes || *compact <= 0 {
		fatal(fmt.Errorf("needs 1 <= -workers <= -objects, %d <= -size < %d and -compact > 0", stampBytes, textBytes))
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	addresses := strings.Split(*endpoints, ",")
	switch {
	case (*turns || *fanout || *steady) && *rate < 1:
		fatal(fmt.Errorf("-turns, -fanout and -steady need a -rate"))
	case (*fanout || *resume > 0) && *watchers < 1:
		fatal(fmt.Errorf("-fanout and -resume need -watchers"))
	case *turns && *apiServerURL != "":
		writeThroughAPIServer(ctx)
	case *turns && *stores:
		updateStoresInTurns(ctx, connect(addresses))
	case *harmful != "":
		harm(ctx, connect(addresses)[0])
	case *turns:
		updateInTurns(ctx, connect(addresses))
	case *repeat != "":
		repeatRequest(ctx, addresses[0])
	case *fill > 0:
		fillStore(ctx, connect(addresses)[0])
	case *listCall != "":
		timeLists(ctx, connect(addresses)[0])
	case *catchUp:
		timeCatchUps(ctx, connect(addresses)[0])
	case *oldList:
		timeOldLists(ctx, connect(addresses)[0])
	case *listers > 0:
		listTogether(ctx, connectMany(ctx, addresses, *listers))
	case *fanout:
		fanOut(ctx, addresses)
	case *steady:
		callSteadily(ctx, addresses)
	case *local:
		callLocally(ctx, connect(addresses))
	case *slow == "fill":
		fillForSlowClients(ctx, connect(addresses)[0])
	case *slow == "read":
		readSlowly(ctx, addresses[0])
	case *exhaust:
		exhaustQuota(ctx, connect(addresses)[0])
	case *resume > 0:
		resumeWatchers(ctx, addresses)
	case *first:
		timeFirstCalls(ctx, connect(addresses)[0])
	case *lag:
		measureLag(ctx, connect(addresses)[0])
	case *keepalives:
		renewLeases(ctx, connect(addresses))
	case *leases > 0:
		expireLeases(ctx, connect(addresses)[0], connect(addresses)[0])
	default:
		updateObjects(ctx, connect(addresses))
	}
	if failures.Load() > 0 {
		os.Exit(1)
	}
}

var secure = sync.OnceValue(func() *tls.Config {
	if *certs == "" {
		return nil
	}
	files := transport.TLSInfo{CertFile: *certs + "/client.crt", KeyFile: *certs + "/client.key", TrustedCAFile: *certs + "/ca.crt"}
	return must(files.ClientConfig())
})

func configFor(addresses ...string) clientv3.Config {
	return clientv3.Config{Endpoints: addresses, TLS: secure(), Logger: zap.NewNop()}
}

// connectMany spreads clients over the addresses. Each has its own connection, and has had a response on it.
func connectMany(ctx context.Context, addresses []string, count int) []*clientv3.Client {
	clients := make([]*clientv3.Client, count)
	inParallel(count, func(i int) {
		clients[i] = connect([]string{addresses[i%len(addresses)]})[0]
		must(clients[i].Get(ctx, registry, clientv3.WithSerializable()))
	})
	return clients
}

func connect(addresses []string) (clients []*clientv3.Client) {
	for _, address := range addresses {
		address, tenant, _ := strings.Cut(address, "/")
		config := configFor(address)
		if tenant != "" {
			config.DialOptions = []grpc.DialOption{grpc.WithAuthority(tenant)}
		}
		clients = append(clients, must(clientv3.New(config)))
	}
	return clients
}

func must[T any](value T, err error) T {
	if err != nil {
		fatal(err)
	}
	return value
}

func fatal(err error) {
	fmt.Fprintln(os.Stderr, "kubeload:", err)
	os.Exit(1)
}
