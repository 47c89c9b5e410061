import json

from django.http import HttpRequest, JsonResponse

from .models import Charge


def charge(request: HttpRequest) -> JsonResponse:
    body = json.loads(request.body)
    row = Charge.objects.create(cents=body["cents"], accepted=body["card"] != "declined")
    return JsonResponse({"id": row.id}, status=201 if row.accepted else 402)
