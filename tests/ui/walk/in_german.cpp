#include "tests/ui/walk/in_german.h"

#include "tests/ui/walk/faults.h"
#include "ui/theme/style.h"

#include <QCoreApplication>
#include <QTableView>

using namespace Qt::StringLiterals;

static QString loadGerman() {
    Q_INIT_RESOURCE(samsa_translations);
    return u"de"_s;
}

namespace tests {

InGerman::InGerman()
    : m_translation(loadGerman()) {
    ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
    QLocale::setDefault(QLocale(QLocale::German));
}

InGerman::~InGerman() {
    QLocale::setDefault(m_before);
}

int filledTables(const QWidget* root) {
    return static_cast<int>(std::ranges::count_if(root->findChildren<QTableView*>(), [](const QTableView* table) {
        return table->isVisible() && table->model()->rowCount() > 0;
    }));
}

QString faultsInASmallWindow(QWidget* page) {
    page->setFixedSize(856, 536);
    for (int depth = 0; depth < 32; ++depth) // Each level of layouts takes a turn.
        QCoreApplication::processEvents();
    if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
        page->grab().save(
            u"%1/%2.png"_s.arg(folder, QString::fromLatin1(page->metaObject()->className()).section(u':', -1)));
    return (layoutFaults(page, {}) + nameFaults(page)).join(u'\n');
}

} // namespace tests
