@echo off
rem Runs AWA from a source tree on Windows. Builds the launcher first if it is missing or older than the sources.
setlocal DisableDelayedExpansion
set "root=%~dp0."
set "target=%~dp0awa-standalone\target"
set "java=java.exe"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"

if not exist "%target%\awa\bin\awa.cmd" goto build
"%java%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "%root%\awa-standalone\src\build\IsFresh.java" "%root%" >nul 2>&1
rem After any other failure, the launcher explains what is wrong with this Java.
if not "%errorlevel%"=="3" goto run

:build
set "maven="
for %%m in (mvn.cmd) do set "maven=%%~$PATH:m"
if not defined maven goto no_maven
echo awa: building the launcher, which takes about a minute on two cores, plus downloads the first time 1>&2
if not exist "%target%" mkdir "%target%"
pushd "%root%"
call "%maven%" -B -pl awa-standalone -am package -DskipTests -Dmaven.test.skip -Dtarball.skip >"%target%\build.log" 2>&1 <nul
set "code=%errorlevel%"
popd
if "%code%"=="0" goto run
findstr /l /c:"[ERROR]" /c:"JAVA_HOME" "%target%\build.log" 1>&2
echo awa: the build failed; the whole output is in awa-standalone\target\build.log 1>&2
exit /b 1

:no_maven
echo awa: no mvn.cmd found; install Maven 3.8 or newer and a JDK 17 or newer, then try again 1>&2
exit /b 78

:run
rem Without "call", the other script replaces this one, and the arguments are not expanded a second time.
endlocal & "%target%\awa\bin\awa.cmd" %*
