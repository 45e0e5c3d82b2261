// Writes a record and reads it back, as the user whose Secret is mounted at a folder:
//
//	go mod init example && go mod tidy && go run . <folder> <topic>
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

func main() {
	if len(os.Args) < 3 {
		log.Fatal("expected the folder of the Secret and a topic")
	}
	folder, topic := os.Args[1], os.Args[2]
	file := func(name string) string { return string(must(os.ReadFile(filepath.Join(folder, name)))) }

	options := []kgo.Opt{
		kgo.SeedBrokers(strings.Split(file("bootstrap.servers"), ",")...),
		kgo.SASL(scram.Auth{User: file("username"), Pass: file("password")}.AsSha512Mechanism()),
	}
	// The Secret has a CA only with scram-tls.
	if _, err := os.Stat(filepath.Join(folder, "ca.crt")); err == nil {
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM([]byte(file("ca.crt")))
		options = append(options, kgo.DialTLSConfig(&tls.Config{RootCAs: roots}))
	}
	client := must(kgo.NewClient(options...))
	defer client.Close()

	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	value := "from Go at " + time.Now().Format(time.RFC3339)
	written := must(client.ProduceSync(ctx, &kgo.Record{Topic: topic, Value: []byte(value)}).First())

	client.AddConsumePartitions(map[string]map[int32]kgo.Offset{topic: {written.Partition: kgo.NewOffset().At(written.Offset)}})
	fetches := client.PollRecords(ctx, 1)
	record := must(fetches.Records(), fetches.Err())[0]
	fmt.Printf("read back from %s, partition %d, offset %d: %s\n", topic, record.Partition, record.Offset, record.Value)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
