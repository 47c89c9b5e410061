// Fleet is the gRPC service that unlocks bikes.
package main

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"net"
	"os"
	"os/signal"

	"go.opentelemetry.io/contrib/instrumentation/google.golang.org/grpc/otelgrpc"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"example.com/bikes/fleetpb"
	"example.com/bikes/telemetry"
)

type fleet struct {
	fleetpb.UnimplementedFleetServer
	db *sql.DB
}

func (f fleet) UnlockBike(ctx context.Context, request *fleetpb.UnlockBikeRequest) (*fleetpb.UnlockBikeResponse, error) {
	result, err := f.db.ExecContext(ctx, "UPDATE bikes SET in_use = true WHERE id = $1 AND NOT in_use", request.BikeId)
	if err != nil {
		return nil, err
	}
	if unlocked, _ := result.RowsAffected(); unlocked == 0 {
		return nil, status.Error(codes.FailedPrecondition, "the bike is in use")
	}
	return &fleetpb.UnlockBikeResponse{}, nil
}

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
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Println(listener.Addr())

	server := grpc.NewServer(grpc.StatsHandler(otelgrpc.NewServerHandler()))
	fleetpb.RegisterFleetServer(server, fleet{db: db})
	context.AfterFunc(ctx, server.GracefulStop)
	return server.Serve(listener)
}
