#include "models/compose/fake_text.h"

#include <QtGlobal>
#include <charconv>

namespace models::compose {
namespace {

constexpr std::string_view kFirstNames[]{
    "Ada",   "Aisha", "Alex",  "Amir",  "Ana",   "Ben",  "Carlos", "Chen",  "Clara", "David", "Elena",
    "Emma",  "Erik",  "Farah", "Felix", "Grace", "Hana", "Hugo",   "Ines",  "Ivan",  "James", "Julia",
    "Kenji", "Lars",  "Leila", "Liam",  "Lucia", "Maya", "Mateo",  "Nadia", "Noah",  "Olga",  "Omar",
    "Paul",  "Priya", "Rosa",  "Sam",   "Sofia", "Tom",  "Vera",   "Wei",   "Yara",  "Yusuf", "Zoe"};
constexpr std::string_view kLastNames[]{"Adams",  "Ahmed",   "Berg",   "Brown",  "Costa",  "Davis", "Diaz",   "Dubois",
                                        "Evans",  "Fischer", "Garcia", "Gupta",  "Hansen", "Ito",   "Jones",  "Kaya",
                                        "Khan",   "Kim",     "Lee",    "Lopez",  "Martin", "Meyer", "Miller", "Murphy",
                                        "Nguyen", "Novak",   "Okafor", "Patel",  "Petrov", "Rossi", "Santos", "Sato",
                                        "Silva",  "Singh",   "Smith",  "Taylor", "Wang",   "Weber", "Wilson", "Young"};
constexpr std::string_view kCities[]{"Amsterdam", "Austin", "Berlin", "Boston",  "Chicago", "Copenhagen", "Dublin",
                                     "Hamburg",   "Lisbon", "London", "Lyon",    "Madrid",  "Melbourne",  "Milan",
                                     "Osaka",     "Oslo",   "Paris",  "Seattle", "Toronto", "Stockholm",  "Vienna"};
constexpr std::string_view kCountryCodes[]{"AU", "BR", "CA", "DE", "DK", "ES", "FR", "GB",
                                           "IE", "IN", "IT", "JP", "NL", "PL", "SE", "US"};
constexpr std::string_view kCountries[]{"Australia", "Brazil", "Canada",  "Germany",       "Denmark",       "Spain",
                                        "France",    "India",  "Ireland", "Italy",         "Japan",         "Poland",
                                        "Sweden",    "Norway", "Mexico",  "United States", "United Kingdom"};
constexpr std::string_view kCurrencies[]{"EUR", "USD", "GBP", "SEK", "CHF", "JPY", "CAD"};
constexpr std::string_view kPlaceWords[]{"Oak",  "Maple",  "Cedar",   "Lake",   "River", "Hill",   "Park",
                                         "Mill", "Harbor", "Station", "Meadow", "Stone", "Bridge", "Garden"};
constexpr std::string_view kStreetKinds[]{" Street", " Road", " Avenue", " Lane", " Way"};
constexpr std::string_view kCompanyKinds[]{" Logistics", " Foods", " Systems", " Trading",
                                           " Labs",      " Media", " Energy"};
constexpr std::string_view kMaterials[]{"Oak", "Steel", "Linen", "Bamboo", "Compact", "Classic", "Folding", "Leather"};
constexpr std::string_view kProducts[]{" desk",  " chair",    " lamp",   " shelf",    " mug",
                                       " stool", " backpack", " kettle", " notebook", " tray"};
constexpr std::string_view kWords[]{"amber",  "anchor", "autumn", "basket", "breeze", "candle", "canyon", "cloud",
                                    "copper", "coral",  "delta",  "ember",  "field",  "forest", "harbor", "island",
                                    "jasper", "lemon",  "marble", "meadow", "north",  "ocean",  "olive",  "pebble",
                                    "quartz", "river",  "silver", "spring", "summit", "timber", "velvet", "willow"};
constexpr std::string_view kSubjects[]{"The order",   "The parcel", "The invoice", "The request",
                                       "The payment", "The report", "The booking", "The update"};
constexpr std::string_view kPredicates[]{" arrived",      " was confirmed", " was checked", " was changed",
                                         " was approved", " was delayed",   " was sent"};
constexpr std::string_view kTimes[]{" this morning.", " yesterday.", " on Monday.",
                                    " last week.",    " again.",     " twice."};
constexpr std::string_view kExampleNetworks[]{"192.0.2.", "198.51.100.", "203.0.113."};

void appendLowerCase(std::string& to, std::string_view capitalized) {
    to += capitalized;
    to[to.size() - capitalized.size()] |= 0x20;
}

void appendDigits(Random& random, std::string& to, int count) {
    for (int i = 0; i < count; ++i)
        to += static_cast<char>('0' + random.below(10));
}

void appendUserName(Random& random, std::string& to) {
    appendLowerCase(to, random.oneOf(kFirstNames));
    to += '.';
    appendLowerCase(to, random.oneOf(kLastNames));
    appendInteger(to, random.between(1, 9999));
}

/// A German IBAN with correct check digits. No bank has a code that starts with 0.
void appendIban(Random& random, std::string& to) {
    std::string account = "0";
    appendDigits(random, account, 17);
    int remainder = 0;
    for (const char digit : account + "131400") // "DE00", with its letters as numbers
        remainder = (remainder * 10 + (digit - '0')) % 97;
    to += 98 - remainder < 10 ? "DE0" : "DE";
    appendInteger(to, 98 - remainder);
    to += account;
}

constexpr FakeText kFakeTexts[]{
    {"email", QT_TRANSLATE_NOOP("Compose", "An address at example.com"),
     [](Random& random, std::string& to) {
         appendUserName(random, to);
         to += "@example.com";
     }},
    {"name", QT_TRANSLATE_NOOP("Compose", "A person's full name"),
     [](Random& random, std::string& to) {
         to.append(random.oneOf(kFirstNames)) += ' ';
         to += random.oneOf(kLastNames);
     }},
    {"firstName", QT_TRANSLATE_NOOP("Compose", "A first name"),
     [](Random& random, std::string& to) { to += random.oneOf(kFirstNames); }},
    {"lastName", QT_TRANSLATE_NOOP("Compose", "A last name"),
     [](Random& random, std::string& to) { to += random.oneOf(kLastNames); }},
    {"username", QT_TRANSLATE_NOOP("Compose", "A login name"), appendUserName},
    {"phone", QT_TRANSLATE_NOOP("Compose", "A fictional phone number"),
     [](Random& random, std::string& to) {
         to += "+1-";
         appendInteger(to, random.between(201, 989));
         to += "-555-01";
         appendDigits(random, to, 2);
     }},
    {"company", QT_TRANSLATE_NOOP("Compose", "A company's name"),
     [](Random& random, std::string& to) {
         to += random.oneOf(kPlaceWords);
         to += random.oneOf(kCompanyKinds);
     }},
    {"street", QT_TRANSLATE_NOOP("Compose", "A house number and street"),
     [](Random& random, std::string& to) {
         appendInteger(to, random.between(1, 240));
         to += ' ';
         to += random.oneOf(kPlaceWords);
         to += random.oneOf(kStreetKinds);
     }},
    {"city", QT_TRANSLATE_NOOP("Compose", "A city"),
     [](Random& random, std::string& to) { to += random.oneOf(kCities); }},
    {"zip", QT_TRANSLATE_NOOP("Compose", "A postal code"),
     [](Random& random, std::string& to) { appendInteger(to, random.between(10'000, 99'999)); }},
    {"country", QT_TRANSLATE_NOOP("Compose", "A country's name"),
     [](Random& random, std::string& to) { to += random.oneOf(kCountries); }},
    {"countryCode", QT_TRANSLATE_NOOP("Compose", "A country's code, such as DE"),
     [](Random& random, std::string& to) { to += random.oneOf(kCountryCodes); }},
    {"currency", QT_TRANSLATE_NOOP("Compose", "A currency's code, such as EUR"),
     [](Random& random, std::string& to) { to += random.oneOf(kCurrencies); }},
    {"iban", QT_TRANSLATE_NOOP("Compose", "A valid IBAN at no real bank"), appendIban},
    {"product", QT_TRANSLATE_NOOP("Compose", "A product's name"),
     [](Random& random, std::string& to) {
         to += random.oneOf(kMaterials);
         to += random.oneOf(kProducts);
     }},
    {"url", QT_TRANSLATE_NOOP("Compose", "A page at example.com"),
     [](Random& random, std::string& to) {
         to.append("https://example.com/").append(random.oneOf(kWords)) += '/';
         appendInteger(to, random.between(1, 9999));
     }},
    {"ip", QT_TRANSLATE_NOOP("Compose", "An IPv4 address that is reserved for examples"),
     [](Random& random, std::string& to) {
         to += random.oneOf(kExampleNetworks);
         appendInteger(to, random.between(1, 254));
     }},
    {"word", QT_TRANSLATE_NOOP("Compose", "An English word"),
     [](Random& random, std::string& to) { to += random.oneOf(kWords); }},
    {"sentence", QT_TRANSLATE_NOOP("Compose", "A short sentence"),
     [](Random& random, std::string& to) {
         to += random.oneOf(kSubjects);
         to += random.oneOf(kPredicates);
         to += random.oneOf(kTimes);
     }},
};

} // namespace

std::span<const FakeText> fakeTexts() {
    return kFakeTexts;
}

void appendInteger(std::string& to, std::int64_t number) {
    char digits[24];
    to.append(digits, static_cast<std::size_t>(std::to_chars(digits, digits + sizeof digits, number).ptr - digits));
}

} // namespace models::compose
