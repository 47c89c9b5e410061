// Rentals is the HTTP service that riders call. FLEET_ADDRESS names the Fleet service.
package main

import (
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"

	"go.opentelemetry.io/contrib/instrumentation/google.golang.org/grpc/otelgrpc"
	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"example.com/bikes/fleetpb"
	"example.com/bikes/telemetry"
)

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	provider, err := telemetry.Start(ctx)
	if err != nil {
		return err
	}
	defer provider.Shutdown(context.Background())
	db, err := telemetry.OpenDB()
	if err != nil {
		return err
	}
	connection, err := grpc.NewClient(os.Getenv("FLEET_ADDRESS"),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithStatsHandler(otelgrpc.NewClientHandler()))
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Println(listener.Addr())

	service := &rentals{db: db, fleet: fleetpb.NewFleetClient(connection)}
	defer service.background.Wait()
	mux := http.NewServeMux()
	mux.HandleFunc("POST /bikes/{id}/rentals", service.rent)
	server := http.Server{Handler: otelhttp.NewHandler(mux, "rentals")}
	go server.Serve(listener)
	<-ctx.Done()
	return server.Shutdown(context.Background())
}
