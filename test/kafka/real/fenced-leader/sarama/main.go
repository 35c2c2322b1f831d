// A producer and a consumer group on Sarama. ../client-programs.ts describes the arguments and the output.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

type printer struct{}

func (printer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		fmt.Println("read", message.Partition, string(message.Value))
		session.MarkMessage(message, "")
	}
	return nil
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	brokers, topic := strings.Split(os.Args[1], ","), os.Args[2]
	partitions, interval := must(strconv.Atoi(os.Args[3])), must(time.ParseDuration(os.Args[4]+"ms"))
	config := sarama.NewConfig()
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.Return.Successes = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest

	group := must(sarama.NewConsumerGroup(brokers, topic, config))
	go func() {
		// A session ends with each rebalance, and with each error.
		for {
			if err := group.Consume(context.Background(), []string{topic}, printer{}); err != nil {
				log.Println(err)
			}
		}
	}()

	producer := must(sarama.NewAsyncProducer(brokers, config))
	go func() {
		for {
			select {
			case message := <-producer.Successes():
				fmt.Println("acknowledged", message.Partition, message.Value)
			case err := <-producer.Errors():
				log.Println(err.Msg.Partition, err)
			}
		}
	}()
	for now := range time.Tick(interval) {
		value := sarama.StringEncoder(strconv.FormatInt(now.UnixMilli(), 10))
		for partition := range int32(partitions) {
			producer.Input() <- &sarama.ProducerMessage{Topic: topic, Partition: partition, Value: value}
		}
	}
}
