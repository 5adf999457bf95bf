#pragma once
// The small parts that the forms of this folder share.

#include "models/base/error.h"
#include "models/secrets/secret_storage.h"
#include "ui/theme/theme.h"

#include <functional>

class QComboBox;
class QLayout;
class QWidget;

namespace models::secrets {
class SecretService;
}

namespace ui::widgets {
class Button;
class PlainLabel;
} // namespace ui::widgets

namespace ui::connections {

/// What a form has to know about where secrets can be kept.
struct SecretChoices {
    bool keychain = false;
    bool vault = false; ///< It can be used or created.
    bool vaultExists = false;
    models::secrets::SecretStorage usual = models::secrets::SecretStorage::Session;
};
/// `secrets` may be null.
SecretChoices secretChoicesOf(const models::secrets::SecretService* secrets);

/// A combo box whose width does not depend on its texts.
QComboBox* makeCombo(QWidget* parent, const QString& name, const QStringList& texts = {});
/// Its indexes are the values of models::connections::Access.
QComboBox* makeAccessCombo(QWidget* parent);
/// The data of its items are values of SecretStorage.
QComboBox* makeStorageCombo(QWidget* parent, const SecretChoices& choices, bool offersSession);
widgets::Button* makeSmallButton(QWidget* parent, const QString& text, theme::ButtonKind kind,
                                 const std::function<void()>& run);
/// Small text that wraps. It is hidden until showNote() gives it a text.
widgets::PlainLabel* makeNote(QWidget* parent, theme::Ink ink);
void showNote(widgets::PlainLabel* note, const QString& text);
/// A vertical or horizontal line of one pixel, depending on the size that it is given.
QWidget* makeDivider(QWidget* parent);

/// Makes Tab follow the layout, which it does not for widgets that were created late.
void orderFocusByLayout(QLayout* layout);

/// The reason of an error as a sentence.
QString sentenceOf(const models::Error& error);

} // namespace ui::connections
