apiVersion: v2
name: rollcall
description: A service registry for Eureka, Nacos, DNS and Consul clients
version: 0.9.0
appVersion: 0.9.0
