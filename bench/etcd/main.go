// Command etcd runs etcd for the benchmark of peers. `serve FLAGS…` is the server. `load ENDPOINTS COUNT WIDTH PAUSE`
// writes COUNT values, WIDTH at a time, each after a PAUSE such as 1s. It prints the milliseconds of each write.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdmain"
)

// As large as the records of a topic of ten partitions.
const valueBytes = 500

func main() {
	if len(os.Args) > 1 && os.Args[1] == "serve" {
		etcdmain.Main(append([]string{"etcd"}, os.Args[2:]...))
		return
	}
	if len(os.Args) != 6 || os.Args[1] != "load" {
		fmt.Fprintln(os.Stderr, "usage: serve FLAGS… | load ENDPOINTS COUNT WIDTH PAUSE")
		os.Exit(2)
	}
	if err := load(strings.Split(os.Args[2], ","), os.Args[3], os.Args[4], os.Args[5]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func load(endpoints []string, countText, widthText, pauseText string) error {
	count, err := strconv.Atoi(countText)
	if err != nil {
		return err
	}
	width, err := strconv.Atoi(widthText)
	if err != nil {
		return err
	}
	pause, err := time.ParseDuration(pauseText)
	if err != nil {
		return err
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: 30 * time.Second})
	if err != nil {
		return err
	}
	defer client.Close()
	value := strings.Repeat("x", valueBytes)
	took := make([]float64, count)
	failures := make(chan error, width)
	var next atomic.Int64
	var all sync.WaitGroup
	for range width {
		all.Add(1)
		go func() {
			defer all.Done()
			for i := int(next.Add(1)) - 1; i < count; i = int(next.Add(1)) - 1 {
				time.Sleep(pause)
				began := time.Now()
				if _, err := client.Put(context.Background(), fmt.Sprintf("key-%d-%d", began.UnixNano(), i), value); err != nil {
					failures <- err
					return
				}
				took[i] = float64(time.Since(began).Microseconds()) / 1000
			}
		}()
	}
	all.Wait()
	select {
	case err := <-failures:
		return err
	default:
		return json.NewEncoder(os.Stdout).Encode(took)
	}
}
