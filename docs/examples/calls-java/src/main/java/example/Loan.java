package example;

public record Loan(String isbn, int days) {}
