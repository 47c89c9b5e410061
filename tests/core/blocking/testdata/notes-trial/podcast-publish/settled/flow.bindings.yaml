accept: { repeated-id: all }
