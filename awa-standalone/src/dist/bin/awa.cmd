@echo off
rem Starts AWA on Windows, for development.
rem
rem   JAVA_HOME       the Java to use (17 or newer); else the java.exe on the PATH
rem   AWA_JAVA_OPTS   more options for the JVM; they win over the ones below
setlocal DisableDelayedExpansion
for %%d in ("%~dp0..") do set "launcher_home=%%~fd"

if not exist "%launcher_home%\lib\awa-standalone-*.jar" goto no_jar

set "launcher_java="
if defined JAVA_HOME goto java_home
for %%j in (java.exe) do set "launcher_java=%%~$PATH:j"
if not defined launcher_java goto no_java
goto version

:java_home
set "JAVA_HOME=%JAVA_HOME:"=%"
set "launcher_java=%JAVA_HOME%\bin\java.exe"
if not exist "%launcher_java%" goto bad_java_home

:version
rem A Java without a release file is not checked.
set "launcher_major=17"
for %%j in ("%launcher_java%") do set "launcher_release=%%~dpj..\release"
if not exist "%launcher_release%" goto run
for /f "usebackq tokens=1,2 delims==.-" %%a in ("%launcher_release%") do if "%%a"=="JAVA_VERSION" set launcher_major=%%b
set launcher_major=%launcher_major:"=%
if %launcher_major% lss 17 goto old_java

:run
rem An agent or a JMX port is for the server alone, because other commands would need the same port.
if not defined AWA_JAVA_OPTS goto start
if "%~1"=="server" goto start
set "launcher_options= %AWA_JAVA_OPTS:"=%"
if not "%launcher_options: -javaagent=%"=="%launcher_options%" set "AWA_JAVA_OPTS="
if not "%launcher_options: -agentlib=%"=="%launcher_options%" set "AWA_JAVA_OPTS="
if not "%launcher_options: -agentpath=%"=="%launcher_options%" set "AWA_JAVA_OPTS="
if not "%launcher_options: -Dcom.sun.management.=%"=="%launcher_options%" set "AWA_JAVA_OPTS="

:start
"%launcher_java%" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms20m -Xmx256m -Xlog:disable -Xlog:all=warning:stderr -Djava.awt.headless=true "-Dawa.home=%launcher_home%" %AWA_JAVA_OPTS% -cp "%launcher_home%\lib\*;%launcher_home%\drivers\*" io.arewealive.standalone.Main %*
exit /b %errorlevel%

:no_jar
echo awa: "%launcher_home%\lib" contains no awa-standalone-*.jar; unpack the distribution again 1>&2
exit /b 78

:no_java
echo awa: no java found; install Java 17 or newer, or set JAVA_HOME 1>&2
exit /b 78

:bad_java_home
echo awa: "%launcher_java%" does not exist; set JAVA_HOME to an installation of Java 17 or newer, or unset it 1>&2
exit /b 78

:old_java
echo awa: "%launcher_java%" is too old; AWA needs Java 17 or newer: set JAVA_HOME 1>&2
exit /b 78
