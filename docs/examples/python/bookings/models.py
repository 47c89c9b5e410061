from django.db import models


class Event(models.Model):
    name = models.TextField()
    seats_left = models.IntegerField()

    class Meta:
        db_table = "events"


class Booking(models.Model):
    event = models.ForeignKey(Event, models.CASCADE)
    user_id = models.IntegerField()
    notified = models.BooleanField(default=False)

    class Meta:
        db_table = "bookings"


class Ticket(models.Model):
    booking = models.ForeignKey(Booking, models.CASCADE)
    seat = models.IntegerField()

    class Meta:
        db_table = "tickets"
