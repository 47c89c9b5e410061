package main

import (
	"context"
	"database/sql"
	"log"
	"net/http"
	"os"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"example.com/bikes/fleetpb"
)

type rentals struct {
	db         *sql.DB
	fleet      fleetpb.FleetClient
	background sync.WaitGroup
}

func (s *rentals) rent(w http.ResponseWriter, r *http.Request) {
	code, err := s.startRental(r.Context(), r.Header.Get("X-Rider"), r.PathValue("id"))
	if err != nil {
		log.Print(err)
		code = http.StatusInternalServerError
	}
	w.WriteHeader(code)
}

func (s *rentals) startRental(ctx context.Context, rider, bike string) (int, error) {
	var suspended bool
	if err := s.db.QueryRowContext(ctx, "SELECT suspended FROM riders WHERE id = $1", rider).Scan(&suspended); err != nil {
		return 0, err
	}
	if suspended {
		return http.StatusForbidden, nil
	}
	_, err := s.fleet.UnlockBike(ctx, &fleetpb.UnlockBikeRequest{BikeId: bike})
	if status.Code(err) == codes.FailedPrecondition {
		return http.StatusConflict, nil
	}
	if err != nil {
		return 0, err
	}
	if os.Getenv("BUG") == "late-write" {
		// The planted bug: a write-behind. If the write fails, the ride is never billed.
		s.background.Go(func() {
			time.Sleep(500 * time.Millisecond)
			s.store(context.WithoutCancel(ctx), rider, bike)
		})
		return http.StatusCreated, nil
	}
	return http.StatusCreated, s.store(ctx, rider, bike)
}

func (s *rentals) store(ctx context.Context, rider, bike string) error {
	_, err := s.db.ExecContext(ctx, "INSERT INTO rentals (rider_id, bike_id) VALUES ($1, $2)", rider, bike)
	return err
}
