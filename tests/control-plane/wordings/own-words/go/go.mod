module miniplane

go 1.22
