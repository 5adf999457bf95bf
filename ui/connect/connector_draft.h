#pragma once
// A connector that is being created or edited. Secrets that the user types stay in memory: the JSON shows masks for
// them, and the saved draft leaves them out. Secrets that the connector already has are never here, only their masks.

#include "models/connect/connect_types.h"
#include "models/operations/change.h"

#include <QSet>

namespace ui::connect {

inline const QString kClassSetting = QStringLiteral("connector.class");
inline const QString kNameSetting = QStringLiteral("name");

struct ConnectorDraft {
    using Config = models::connect::Config;

    QString cluster;
    QString existing = {}; ///< The connector that is edited. It is empty for a new one.
    Config original = {};  ///< What the editor started with.
    Config config = {};
    models::connect::State initialState = models::connect::State::Running;
    QSet<QString> passwords = {};  ///< The settings that validation has declared secret.
    QSet<QString> classified = {}; ///< The settings that validation has seen, so that `passwords` covers them.
    QStringList withheld = {};     ///< The settings whose values a restored draft has lost.

    [[nodiscard]] bool isChanged() const { return config != original || !withheld.isEmpty(); }
    [[nodiscard]] Config shownConfig() const;
    /// Takes a value as the user sees it, so a mask stands for the secret that it hides.
    void setShownValue(const QString& name, const QString& value);
    void setShownConfig(const Config& shown);
    void learn(const models::connect::Validation& validation);
    /// Adds the settings with which a sink sends bad messages to a topic. `brokers` is 0 if it is unknown.
    void addDeadLetterQueue(int brokers);

    /// Why its name cannot be used, or an empty text.
    [[nodiscard]] QString problemOfName() const;
    [[nodiscard]] models::operations::Change change() const;

    /// For the tab's state, which is written to disk.
    [[nodiscard]] QVariantMap toSaved() const;
    static ConnectorDraft fromSaved(const QVariantMap& saved);
};

} // namespace ui::connect
