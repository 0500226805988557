apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: orders-readwrite-x, namespace: shop, labels: {kubernetes.io/service-name: orders-readwrite}}
addressType: IPv4
endpoints: [{addresses: [10.80.129.10], targetRef: {kind: Pod, name: orders-0}}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: orders-readonly-x, namespace: shop, labels: {kubernetes.io/service-name: orders-readonly}}
addressType: IPv4
endpoints: [{addresses: [10.80.129.11], conditions: {ready: true}, targetRef: {kind: Pod, name: orders-1}}, {addresses: [10.80.129.19], conditions: {ready: false}, targetRef: {kind: Pod, name: orders-9}}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: orders-1-svc-x, namespace: shop, labels: {kubernetes.io/service-name: orders-1-svc}}
addressType: IPv4
endpoints: [{addresses: [192.0.2.77]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: orders-headless-svc-x, namespace: shop, labels: {kubernetes.io/service-name: orders-headless-svc}}
addressType: IPv4
endpoints: null
