#pragma once
// Inside models/compose: made-up names, addresses and words. Domains, IP addresses and phone numbers come from the
// ranges that are reserved for examples, so they reach nobody.

#include "models/compose/random.h"

#include <span>
#include <string>

namespace models::compose {

struct FakeText {
    const char* name;        ///< That of its placeholder.
    const char* description; ///< To be translated in the context "Compose".
    void (*append)(Random& random, std::string& to);
};
std::span<const FakeText> fakeTexts();

void appendInteger(std::string& to, std::int64_t number);

} // namespace models::compose
