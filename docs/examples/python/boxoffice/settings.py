import os

SECRET_KEY = "local-test-only"
ALLOWED_HOSTS = ["127.0.0.1"]
INSTALLED_APPS = ["bookings", "payments"]
MIDDLEWARE = ["django.middleware.common.CommonMiddleware"]
ROOT_URLCONF = "boxoffice.urls"
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "HOST": os.environ.get("PGHOST", "127.0.0.1"),
        "PORT": os.environ.get("PGPORT", "5432"),
        "USER": os.environ.get("PGUSER", "postgres"),
        "NAME": os.environ.get("PGDATABASE", "tickets"),
    }
}
REDIS_URL = os.environ.get("REDIS_URL", "redis://127.0.0.1:6379")
CELERY_BROKER_URL = REDIS_URL
PAYMENTS_URL = os.environ.get("PAYMENTS_URL")
