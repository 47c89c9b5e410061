accept: { stopped-run: all }
