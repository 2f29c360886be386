#!/usr/bin/env bash
# .ci/run and .ci/soak include this file, which says how they call Maven.

maven=(mvn --batch-mode --no-transfer-progress)

# The first run of Maven builds everything, and the later ones only test. BuildOnce.java explains how.
prepare_one_build() {
    local extension=$PWD/target/ci-build home
    home=$("${maven[@]}" --version | sed -n 's/^Maven home: //p')
    # Maven leaves an unchanged jar as old as it is, and ./grid would then build again.
    rm -rf "$extension" ./{*,*/*}/target/{classes,test-classes,surefire-reports,*.jar}
    mkdir -p "$extension/META-INF/sisu"
    javac -proc:none -cp "$home/lib/*" -d "$extension" .ci/BuildOnce.java
    echo BuildOnce > "$extension/META-INF/sisu/javax.inject.Named"
    maven+=("-Dmaven.ext.class.path=$extension" "-Dbuild.record=$extension/record.xml")
}

# move_reports FOLDER: A class may have tests in several tiers, and the next tier would overwrite its report.
move_reports() {
    local folder
    for folder in */target/surefire-reports */*/target/surefire-reports; do
        [ -d "$folder" ] || continue
        mkdir -p "$1/${folder%/target/*}"
        mv "$folder" "$1/${folder%/target/*}/"
    done
}
