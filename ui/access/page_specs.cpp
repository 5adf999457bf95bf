#include "ui/access/page_specs.h"

#include "ui/access/access_page.h"
#include "ui/access/users_page.h"

namespace ui::access {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {
        {.kind = u"access"_s,
         .title = AccessPage::tr("Access"),
         .make = shell::clusterPage<AccessPage>(services),
         .commands =
             {{u"access.grant"_s, AccessPage::tr("Give access…"), {}, u"grant allow permission consumer producer"_s},
              {u"access.add"_s, AccessPage::tr("Add ACL")},
              {u"access.import"_s, AccessPage::tr("Import ACLs…"), {}, u"csv spreadsheet"_s},
              {u"access.question"_s, AccessPage::tr("Check access")}},
         .section = shell::Section::Services,
         .icon = u"access"_s,
         .subTab = {u"access"_s, AccessPage::tr("ACLs"), 0},
         .keywords = u"acl acls grant permission permissions authorize allow deny principal"_s,
         .topicLink =
             {.text = AccessPage::tr("Give access…"), .isButton = true, .viewKey = u"grant"_s, .isUnderMore = true}},
        {.kind = u"users"_s,
         .title = {},
         .make = shell::clusterPage<UsersPage>(services),
         .commands = {{u"access.addUser"_s, UsersPage::tr("Add user")}},
         .icon = u"access"_s,
         .subTab = {u"access"_s, UsersPage::tr("Users"), 1},
         .keywords = u"scram sasl login password credentials"_s}};
}

} // namespace ui::access
