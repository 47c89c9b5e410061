package shop;

import java.sql.Connection;
import java.sql.SQLException;

public class SqlStore implements Store {
  private final Connection connection;

  public SqlStore(Connection connection) {
    this.connection = connection;
  }

  @Override
  public int save(String item) {
    try (var statement = connection.prepareStatement("INSERT INTO items VALUES (?)")) {
      statement.setString(1, item);
      return statement.executeUpdate();
    } catch (SQLException error) {
      throw new IllegalStateException(error);
    }
  }
}
