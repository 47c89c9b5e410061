class Rooms:
    def hold(self):
        pass

    def release(self):
        pass


class Till:
    def charge(self):
        pass

    def refund(self):
        pass


class Bookings:
    def book(self, nights):
        Rooms().hold()
        if nights > 0:
            Till().charge()

    def cancel(self):
        Rooms().release()
        Till().refund()
