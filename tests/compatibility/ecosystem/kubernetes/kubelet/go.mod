module samsa/kubelet

go 1.24.0

require github.com/moby/spdystream v0.5.0
