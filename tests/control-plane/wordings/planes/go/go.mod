module miniplane

go 1.27
