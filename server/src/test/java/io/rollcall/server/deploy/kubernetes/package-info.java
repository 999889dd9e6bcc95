/** Tests the image and the chart on a Kubernetes cluster with a kubelet. */
@NullMarked
package io.rollcall.server.deploy.kubernetes;

import org.jspecify.annotations.NullMarked;
