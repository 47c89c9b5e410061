runs: sequential
