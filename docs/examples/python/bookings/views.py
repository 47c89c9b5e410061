import json

from django.http import HttpRequest, JsonResponse
from django.views import View

from .services import BookingService, PaymentFailed, SoldOut, cache


class BookingView(View):
    def post(self, request: HttpRequest, event_id: int) -> JsonResponse:
        user_id = int(cache.get(f"session:{request.headers['X-Session']}"))
        body = json.loads(request.body)
        try:
            booking = BookingService().book(event_id, user_id, int(body["seats"]), body["card"])
        except SoldOut:
            return JsonResponse({"error": "sold out"}, status=409)
        except PaymentFailed:
            return JsonResponse({"error": "card declined"}, status=402)
        return JsonResponse({"id": booking.id}, status=201)
