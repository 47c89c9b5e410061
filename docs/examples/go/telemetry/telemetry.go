// Package telemetry sets up OpenTelemetry for a service.
package telemetry

import (
	"context"
	"database/sql"

	"github.com/XSAM/otelsql"
	_ "github.com/lib/pq"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/sdk/trace"
)

// Start installs the global tracer provider, which the OTEL_* variables configure.
// Shut the provider down before the process exits, or its last spans are lost.
func Start(ctx context.Context) (*trace.TracerProvider, error) {
	exporter, err := otlptracegrpc.New(ctx)
	if err != nil {
		return nil, err
	}
	provider := trace.NewTracerProvider(trace.WithBatcher(exporter))
	otel.SetTracerProvider(provider)
	// Go has no default propagator. Without one, each service starts its own trace.
	otel.SetTextMapPropagator(propagation.TraceContext{})
	return provider, nil
}

// OpenDB opens the PostgreSQL database that the PG* variables name, and traces its queries.
func OpenDB() (*sql.DB, error) {
	return otelsql.Open("postgres", "", otelsql.WithAttributes(attribute.String("db.system.name", "postgresql")))
}
