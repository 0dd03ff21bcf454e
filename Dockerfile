# `ringscope serve` for test suites in CI: docs/command-line.md#container

FROM rust:1.100-slim-trixie AS build
RUN rustup target add wasm32-unknown-unknown
# Build and Code are made from npm's packages. If npm does not start, cargo builds the page without them.
COPY --from=node:26-trixie-slim /usr/local /usr/local
RUN npm --version
WORKDIR /source
COPY . .
RUN cargo install --locked --path . --profile dist --features page --root /installed

# The C library of the same Debian release as above, without a shell or a package manager.
FROM gcr.io/distroless/cc-debian13:nonroot
COPY --from=build /installed/bin/ringscope /usr/local/bin/ringscope
COPY LICENSE-APACHE LICENSE-MIT /usr/share/doc/ringscope/
USER 65532:65532
EXPOSE 8000
HEALTHCHECK --interval=5s CMD ["/usr/local/bin/ringscope", "health"]
# A published port does not reach the container's loopback address. Options after the image's name are appended.
ENTRYPOINT ["/usr/local/bin/ringscope", "serve", "--host", "0.0.0.0"]
