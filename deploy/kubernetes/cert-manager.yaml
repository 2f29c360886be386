# cert-manager makes and renews the secret throughline-tls. The authority serves this grid alone, because whoever gets a certificate
# for the name throughline-member from it can join as a member.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: throughline-authority
spec:
  isCA: true
  commonName: Throughline authority
  # No pod mounts this secret.
  secretName: throughline-authority
  duration: 87600h
  # With a new key, clients would no longer trust the members.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {name: self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: throughline-authority
spec:
  ca: {secretName: throughline-authority}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: throughline-member
spec:
  commonName: throughline-member
  # A browser asks for localhost through kubectl port-forward.
  dnsNames: [throughline-member, localhost]
  usages: [digital signature, server auth, client auth]
  secretName: throughline-tls
  # It lasts 90 days, and is renewed after 45, before doctor and the alert warn.
  duration: 2160h
  renewBefore: 1080h
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  issuerRef: {name: throughline-authority}
