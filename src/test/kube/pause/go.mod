module metastore.io/pause

go 1.27.0
