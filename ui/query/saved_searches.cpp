#include "ui/query/saved_searches.h"

#include "ui/widgets/dialog.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QMenu>

namespace ui::query {

namespace {
constexpr QLatin1String kSavedKey("search.saved");
constexpr int kSavedNameMax = 80;

/// Not a link, because the length of a link is limited.
QVariantMap storedForm(const shell::Location& search) {
    QVariantMap stored{{QStringLiteral("topic"), search.name}};
    for (auto it = search.view.begin(); it != search.view.end(); ++it)
        stored.insert(it.key(), it.value());
    return stored;
}
} // namespace

QString SavedSearches::nameOf(const shell::Location& search) const {
    return all().key(storedForm(search));
}

QVariantMap SavedSearches::all() const {
    return m_context->state(m_page, kSavedKey).toMap();
}

void SavedSearches::set(const QString& name, const QVariantMap& search) const {
    auto saved = all();
    if (search.isEmpty())
        saved.remove(name);
    else
        saved.insert(name, search);
    m_context->setState(m_page, kSavedKey, saved);
}

void SavedSearches::save(const shell::Location& search, const QString& suggestion, QWidget* near) const {
    auto* dialog = new widgets::Dialog(
        tr("Save with a name"),
        tr("Filters and parameters are saved, too. A time like “2 h ago” counts from when you run it."), near);
    auto* name = new QLineEdit(dialog);
    name->setAccessibleName(tr("Name"));
    name->setMaxLength(kSavedNameMax);
    dialog->body()->addWidget(name);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* save = dialog->addChoice(tr("Save"), theme::ButtonKind::Primary, [*this, dialog, name, search] {
        set(name->text().simplified(), storedForm(search));
        m_context->notify({tr("Saved as “%1”").arg(name->text().simplified()), theme::Tone::Good});
        dialog->dismiss();
    });
    QObject::connect(name, &QLineEdit::textChanged, dialog, [*this, save](const QString& text) {
        save->setEnabled(!text.simplified().isEmpty());
        save->setText(all().contains(text.simplified()) ? tr("Replace") : tr("Save"));
    });
    name->setText(suggestion);
    name->selectAll();
    dialog->open();
    name->setFocus();
}

void SavedSearches::fill(QMenu* menu, const std::function<void(const shell::Location&)>& run) const {
    const auto saved = all();
    if (saved.isEmpty())
        return;
    auto* deleting = new QMenu(tr("Delete"), menu);
    for (auto it = saved.begin(); it != saved.end(); ++it) {
        const QString label = QString(it.key()).replace(u'&', QStringLiteral("&&"));
        const auto search = it->toMap();
        shell::Location place{m_page.cluster, m_page.kind, {}, {}};
        for (auto part = search.begin(); part != search.end(); ++part)
            place.view.insert(part.key(), part->toString());
        place.name = place.view.take(QStringLiteral("topic"));
        menu->addAction(label, menu, [run, place] { run(place); });
        deleting->addAction(label, menu, [*this, name = it.key(), search] {
            set(name, {});
            m_context->notify({tr("Deleted “%1”").arg(name), theme::Tone::Neutral, tr("Undo"),
                               [*this, name, search] { set(name, search); }});
        });
    }
    menu->addSeparator();
    menu->addMenu(deleting);
}

} // namespace ui::query
