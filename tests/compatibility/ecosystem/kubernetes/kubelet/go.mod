module samsa/kubelet

go 1.27.0

require github.com/moby/spdystream v0.5.1
