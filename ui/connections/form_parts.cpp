#include "ui/connections/form_parts.h"

#include "models/secrets/secret_service.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QLayout>
#include <QPainter>

namespace ui::connections {
namespace {

struct FormText {
    Q_DECLARE_TR_FUNCTIONS(ui::connections::ConnectionFields)
};

class Divider : public QWidget {
public:
    explicit Divider(QWidget* parent)
        : QWidget(parent) {
        setMinimumSize(1, 1);
    }

protected:
    void paintEvent(QPaintEvent*) override { QPainter(this).fillRect(rect(), theme::of(this).line); }
};

void collectFocusable(QLayout* layout, QList<QWidget*>& found) {
    for (int i = 0; layout != nullptr && i < layout->count(); ++i) {
        auto* item = layout->itemAt(i);
        auto* widget = item->widget();
        if (widget != nullptr && (widget->focusPolicy() & Qt::TabFocus) != 0 && widget->focusProxy() == nullptr)
            found.append(widget);
        else
            collectFocusable(widget != nullptr ? widget->layout() : item->layout(), found);
    }
}

} // namespace

SecretChoices secretChoicesOf(const models::secrets::SecretService* secrets) {
    using models::secrets::VaultState;
    if (secrets == nullptr)
        return {};
    return {secrets->hasKeychain(), secrets->vault() != VaultState::Broken, secrets->vault() != VaultState::None,
            secrets->defaultStorage()};
}

QComboBox* makeCombo(QWidget* parent, const QString& name, const QStringList& texts) {
    auto* made = new QComboBox(parent);
    made->setAccessibleName(name);
    made->addItems(texts);
    made->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    made->setMinimumContentsLength(16);
    return made;
}

QComboBox* makeAccessCombo(QWidget* parent) {
    return makeCombo(
        parent, FormText::tr("Access"),
        {FormText::tr("read and write"), FormText::tr("read-only"), FormText::tr("production (starts locked)")});
}

QComboBox* makeStorageCombo(QWidget* parent, const SecretChoices& choices, bool offersSession) {
    using models::secrets::SecretStorage;
    auto* made = makeCombo(parent, FormText::tr("Save passwords"));
    const auto add = [made](const QString& text, SecretStorage place) { made->addItem(text, static_cast<int>(place)); };
    if (choices.keychain)
        add(FormText::tr("in the keychain"), SecretStorage::Keychain);
    if (choices.vault)
        add(choices.vaultExists ? FormText::tr("in the vault") : FormText::tr("in a new vault"), SecretStorage::Vault);
    if (offersSession)
        add(FormText::tr("until Samsa closes"), SecretStorage::Session);
    return made;
}

widgets::Button* makeSmallButton(QWidget* parent, const QString& text, theme::ButtonKind kind,
                                 const std::function<void()>& run) {
    auto* made = new widgets::Button(widgets::localAction(parent, text, run), kind, parent);
    made->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    return made->small();
}

widgets::PlainLabel* makeNote(QWidget* parent, theme::Ink ink) {
    auto* made = new widgets::PlainLabel({}, parent, theme::Face::Small, ink);
    made->setWordWrap(true);
    made->hide();
    return made;
}

void showNote(widgets::PlainLabel* note, const QString& text) {
    note->setText(text);
    note->setVisible(!text.isEmpty());
}

QWidget* makeDivider(QWidget* parent) {
    return new Divider(parent);
}

void orderFocusByLayout(QLayout* layout) {
    QList<QWidget*> order;
    collectFocusable(layout, order);
    for (qsizetype i = 1; i < order.size(); ++i)
        QWidget::setTabOrder(order[i - 1], order[i]);
}

QString sentenceOf(const models::Error& error) {
    QString text = error.why.trimmed();
    if (text.isEmpty())
        return error.what;
    const QString first = text.section(u' ', 0, 0);
    if (first != u"kubectl" && std::ranges::all_of(first, [](QChar letter) { return letter.isLetter(); }))
        text[0] = text.at(0).toUpper();
    return text.back().isLetterOrNumber() || text.back() == u')' ? text + u'.' : text;
}

} // namespace ui::connections
