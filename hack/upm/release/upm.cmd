@echo off
rem The command line tool for Windows. It needs Java 25 or later, in JAVA_HOME or on the PATH.
setlocal
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"
if not defined UPM_PLUGIN_DIRECTORY set "UPM_PLUGIN_DIRECTORY=%~dp0..\plugins"
"%java%" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ^
  "-Dupm.repository=%~dp0..\maven" -cp "%~dp0..\lib\*" io.upm.cli.UpmCli %*
exit /b %ERRORLEVEL%
