#pragma once
// The key and the fields of the message that a draft sends next. Unlike a preview, it knows the key even while the
// value is wrong or half written. The functions are pure.

#include "models/compose/preview.h"

namespace models::serdes {
struct JsonValue;
}

namespace models::compose {

struct ShownField {
    QString name;
    PreviewCell cell;
};

/// A value as the cells of a table show it.
struct ShownValue {
    QString text = {};             ///< All of it, in one short line.
    QList<ShownField> fields = {}; ///< Its own plain fields, without nested ones.

    [[nodiscard]] const PreviewCell* find(const QString& name) const;
};
ShownValue shownValue(const serdes::JsonValue& value);

struct NextMessage {
    enum class KeyState {
        Unknown, ///< Its text, or the value that it is taken from, has a problem.
        Null,
        FollowsClock, ///< It has {{now}}, so it is known only when it is sent.
        Known,
    };
    KeyState keyState = KeyState::Unknown;
    QByteArray key = {};         ///< The bytes that are sent, if they are known.
    QString keyText = {};        ///< The same in one short line for people.
    bool isKeyGenerated = false; ///< A placeholder makes it.
    ShownValue value = {};       ///< It is empty for a tombstone, and if the text cannot be read.
    QString idField = {};        ///< The field of the value's schema that is likely to repeat the key.

    [[nodiscard]] bool hasKey() const { return keyState == KeyState::Known; }
};

NextMessage nextMessage(const Draft& draft, const Destination& destination);

/// One line for a draft's text, with its placeholders as they are written: "tier GOLD  points {{integer 1..9}}".
QString summaryOfText(const QString& text);
/// The same with the values that the placeholders get in the next message. It leaves out nested fields, and those that
/// depend on the time of sending. It is empty if nothing is left.
QString summaryOfNextValue(const Draft& draft, const Destination& destination);

} // namespace models::compose
