# Converts docs/runbook.md to HTML for the page /runbook: RUNBOOK_HTML. The explanations of docs/checks.md are its
# last section. Each section and each check gets an anchor. A list of contents links to the sections, and so does each mention of an
# alert. The exporter serves no other documents, so a link to one becomes its text and its file in the package.
#
# As a script, it writes the page for the site of deploy/repository: cmake -DPAGE=FILE -P runbook.cmake
find_program(CMARK cmark REQUIRED)

# Without its title, and one level lower.
function(read_checks document result)
  execute_process(COMMAND ${CMARK} ${document} OUTPUT_VARIABLE html COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX REPLACE "<h1>[^<]*</h1>" "<h1>Checks</h1>" html "${html}")
  string(REGEX REPLACE "<h3>([a-z_]+)</h3>" "<h4 id=\"\\1\">\\1</h4>" html "${html}")
  string(REGEX REPLACE "(</?h)2>" "\\13>" html "${html}")
  string(REGEX REPLACE "(</?h)1>" "\\12>" html "${html}")
  set(${result} "${html}" PARENT_SCOPE)
endfunction()

# A browser would break a command after a hyphen or a slash. So each word with punctuation gets a span that prevents
# this. One that may be wider than a phone's line gets the class "word", which can break. The others do not, because
# that class also parts a word from the full stop after it, and hides the whole command from the browser's search.
function(keep_words_whole html result)
  set(done "")
  string(REPEAT "[^< \n]" 24 long)
  string(FIND "${html}" "</code>" end)
  while(end GREATER -1)
    string(SUBSTRING "${html}" 0 ${end} before)
    math(EXPR end "${end} + 7")
    string(SUBSTRING "${html}" ${end} -1 html)
    string(FIND "${before}" ">" start REVERSE)
    math(EXPR start "${start} + 1")
    string(SUBSTRING "${before}" ${start} -1 code)
    string(SUBSTRING "${before}" 0 ${start} before)
    string(REGEX REPLACE "[^ \n]*[^ \nA-Za-z0-9_][^ \n]*" "<span>\\0</span>" code "${code}")
    string(REGEX REPLACE "<span>(${long})" "<span class=\"word\">\\1" code "${code}")
    string(APPEND done "${before}${code}</code>")
    string(FIND "${html}" "</code>" end)
  endwhile()
  set(${result} "${done}${html}" PARENT_SCOPE)
endfunction()

function(read_runbook docs result)
  execute_process(COMMAND ${CMARK} ${docs}/runbook.md OUTPUT_VARIABLE html COMMAND_ERROR_IS_FATAL ANY)
  read_checks(${docs}/checks.md checks)
  string(APPEND html "${checks}")
  string(REGEX MATCHALL "<h2>[A-Za-z]+</h2>" headings "${html}")
  string(REPLACE ">checks.md</a>" ">The last section</a>" html "${html}")
  string(REPLACE "<a href=\"checks.md\">" "<a :checks>" html "${html}") # the colon keeps a link
  string(REGEX REPLACE "<a href=\"(runbook.md|checks.md)?#([a-z_]+)\">" "<a :\\2>" html "${html}")
  string(REGEX REPLACE "<a href=\"([^\":#]*)[^\":]*\">([^<]*|<code>[^<]*</code>)</a>"
    "\\2 (see <code class=\"file\">/usr/share/doc/prometheus-corosync-exporter/docs/\\1</code>)" html "${html}")
  string(REPLACE "/docs/../" "/" html "${html}")
  string(REGEX REPLACE "<a :([a-z_]+)>" "<a href=\"#\\1\">" html "${html}")
  set(contents "")
  foreach(heading IN LISTS headings)
    string(REGEX REPLACE "</?h2>" "" name ${heading})
    string(TOLOWER ${name} anchor)
    string(APPEND contents "<li><a href=\"#${anchor}\">${name}</a></li>\n")
    if(name MATCHES ^Corosync)
      string(REGEX REPLACE "([^A-Za-z>])${name}([^A-Za-z<])" "\\1<a href=\"#${anchor}\">${name}</a>\\2" html "${html}")
    endif()
    string(REPLACE ${heading} "<h2 id=\"${anchor}\">${name}</h2>" html "${html}")
  endforeach()
  keep_words_whole("${html}" html)
  string(FIND "${html}" "<h2 " first)
  string(SUBSTRING "${html}" 0 ${first} introduction)
  string(SUBSTRING "${html}" ${first} -1 sections)
  set(${result} "${introduction}<nav aria-label=\"Alerts\"><ul>\n${contents}</ul></nav>\n${sections}" PARENT_SCOPE)
endfunction()

set(docs ${CMAKE_CURRENT_LIST_DIR}/../../docs)
read_runbook(${docs} RUNBOOK_HTML)

if(CMAKE_SCRIPT_MODE_FILE)
  file(READ ${CMAKE_CURRENT_LIST_DIR}/common.css style)
  file(READ ${CMAKE_CURRENT_LIST_DIR}/runbook.html page)
  string(REPLACE "@COMMON_STYLE@\n" "${style}" page "${page}")
  string(REPLACE "Status of {{place}}" "Packages" page "${page}")
  string(REGEX REPLACE " nonce=\"{{nonce}}\"| {{version}}" "" page "${page}")
  string(REPLACE "{{runbook}}" "${RUNBOOK_HTML}" page "${page}")
  file(WRITE ${PAGE} "${page}")
else()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${docs}/runbook.md ${docs}/checks.md)
endif()
