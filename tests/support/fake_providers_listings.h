#pragma once
// The parts of FakeProvider that know one provider from another. Only fake_providers*.cpp include it.

#include "tests/support/fake_providers.h"

namespace tests::listings {

/// Adds the routes with which clusters are listed and connections are made.
void addRoutes(FakeProvider& fake);
/// Returns the refusal if the request's login is wrong. OVHcloud's clock is an hour ahead of ours.
std::optional<FakeReply> checkLogin(const FakeProvider& fake, const FakeRequest& request, bool expired);
/// A self-signed certificate for 127.0.0.1, which is its own authority, and its RSA key.
FakeProvider::Certificates generatedCertificates();

inline constexpr int kOvhClockOffsetSeconds = 3600;
inline constexpr QLatin1String kUserPassword("fake-user-password");

} // namespace tests::listings
