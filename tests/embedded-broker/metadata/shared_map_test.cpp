#include "embedded-broker/base/random.h"
#include "embedded-broker/metadata/shared_map.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <map>

class SharedMapTest : public QObject {
    Q_OBJECT
private slots:
    /// Every version stays what a std::map was at that time, while later ones grow to hundreds of entries and empty.
    void copiesAreIndependent() {
        constexpr int kKeys = 400;
        constexpr int kVersions = 60;
        using Version = std::pair<broker::metadata::SharedMap<int, int>, std::map<int, int>>;
        const auto random = broker::makeSeededRandom(11);
        std::vector<Version> versions(1);
        for (int number = 0; number < kVersions; ++number) {
            auto [shared, plain] = versions.back();
            for (int change = 0; change < 100; ++change) {
                const auto key = static_cast<int>(random->below(kKeys));
                if (number < kVersions / 3 && random->below(4) > 0) {
                    shared.set(key, number);
                    plain[key] = number;
                } else {
                    QCOMPARE(shared.erase(key), plain.erase(key) > 0);
                }
            }
            versions.emplace_back(std::move(shared), std::move(plain));
        }
        QVERIFY(versions[kVersions / 3].second.size() > 200 && versions.back().second.empty());
        for (const auto& [shared, plain] : versions) {
            using Entries = std::vector<std::pair<int, int>>;
            Entries entries;
            std::ranges::copy(shared, std::back_inserter(entries));
            QCOMPARE(entries, Entries(plain.begin(), plain.end()));
            QCOMPARE(shared.empty(), plain.empty());
            for (int key = -1; key <= kKeys; ++key) {
                QCOMPARE(shared.contains(key), plain.contains(key));
                QVERIFY(!plain.contains(key) || shared.find(key)->second == plain.at(key));
            }
        }
    }
};

SAMSA_TEST(SharedMapTest)
#include "shared_map_test.moc"
